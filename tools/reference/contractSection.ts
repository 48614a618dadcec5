import { Fragment, id, type JsonFragment, type JsonFragmentType } from "ethers";
import type { ContractDefinition, FunctionDefinition } from "solidity-ast";
import type { Node } from "solidity-ast/node";
import { isOurs, type Compiled } from "./build";
import type { Caller, Callers } from "./callers";
import { hidesATag, natspecOf, saysSomething, type Natspec } from "./natspec";
import { revertsOf } from "./reverts";
import { capital, cell, code, headed, table, typeName } from "./text";

/** A function whose NatSpec is missing or has two tags on one line, and the contract that declares it. */
export interface Unexplained {
  readonly contract: string;
  readonly declaredIn: string;
  readonly signature: string;
}

/** A function, event or error of the ABI. */
interface Entry extends JsonFragment {
  readonly name: string;
  readonly signature: string;
  /** The 4-byte selector of a function or error, or topic 0 of an event. */
  readonly selector: string;
  /**
   * The entry's definitions in the contract, its base contracts and the other code that it uses, with the most derived
   * definition first.
   */
  readonly definitions: readonly Node[];
}

/** A list of Markdown blocks, such as paragraphs, headings and tables. */
type Blocks = readonly string[];

const isView = ({ stateMutability }: Entry): boolean => stateMutability === "view" || stateMutability === "pure";
const typeOf = ({ internalType, type = "" }: JsonFragmentType): string => typeName(internalType ?? type);
const listed = (parameters: readonly JsonFragmentType[] = []): string =>
  parameters.map((each) => [typeOf(each), each.indexed && "indexed", each.name].filter(Boolean).join(" ")).join(", ");
const returned = (outputs: string): string => (outputs === "" ? "" : ` → ${code(outputs)}`);

/** Renders the reference documentation for one contract. */
export class ContractSection {
  /** The functions with missing or malformed NatSpec. Populated by `render`. */
  readonly unexplained: Unexplained[] = [];

  constructor(
    private readonly contract: Compiled,
    private readonly callers: Callers,
  ) {}

  render(): Blocks {
    const { name, node, source, bases, isDeployed } = this.contract;
    const { title, text } = docOf([...bases.filter((base) => base.name === `I${name}`), node]);
    const ours = bases.slice(1).filter((base) => this.isOurs(base));
    const foreign = bases.filter((base) => !this.isOurs(base) && base.contractKind !== "interface");
    const inherited = [...ours, ...foreign].map((base) => code(base.name)).join(", ");
    return [
      `## ${name}${isDeployed ? "" : " (interface)"}`,
      ...(title === "" || title === name ? [] : [`**${capital(title.replace(new RegExp(`^${name}: `), ""))}**`]),
      ...text,
      `Source: [${code(source)}](../../${source}). ${inherited === "" ? "" : `Is: ${inherited}.`}`,
      ...this.creation(),
      ...this.functions(),
      ...headed("### Events", table(["event", "topic 0", "meaning"], this.entries("event").map(rowOf))),
      ...headed("### Errors", table(["error", "selector", "meaning"], this.entries("error").map(rowOf))),
    ];
  }

  private isOurs(node: Node): boolean {
    return isOurs(this.contract.deref.withSourceUnit("*", node.id).sourceUnit.absolutePath);
  }

  /** Returns the ABI's entries of one type, each signature once, in alphabetical order. */
  private entries(type: "function" | "event" | "error"): readonly Entry[] {
    const { abi, node, bases, deref } = this.contract;
    const used = [...(node.usedErrors ?? []), ...(node.usedEvents ?? [])].map(deref("*"));
    const defined = [...bases.flatMap(({ nodes }) => nodes), ...used];
    const entries = new Map<string, Entry>();
    for (const entry of abi.filter((each) => each.type === type)) {
      const signature = Fragment.from(entry).format("sighash");
      const selector = id(signature).slice(0, type === "event" ? undefined : 10);
      const definitions = defined.filter((each) => Reflect.get(each, `${type}Selector`) === selector.slice(2));
      if (!entries.has(signature)) entries.set(signature, { name: "", ...entry, signature, selector, definitions });
    }
    return [...entries.values()].sort((a, b) => a.signature.localeCompare(b.signature));
  }

  private creation(): Blocks {
    const { abi, node, bases, isDeployed } = this.contract;
    const { inputs = [] } = abi.find(({ type }) => type === "constructor") ?? {};
    if (!isDeployed || inputs.length === 0) return [];
    const constructors = implemented(bases.flatMap(({ nodes }) => nodes)).filter(({ kind }) => kind === "constructor");
    const doc = natspecOf(constructors.find(({ scope }) => scope === node.id));
    return [
      "### Creation",
      code(`constructor(${listed(inputs)})`),
      ...doc.text,
      ...parameterTable("argument", inputs, doc),
      ...this.reverts(constructors),
    ];
  }

  private functions(): Blocks {
    const all = this.entries("function");
    const own = all.filter(({ definitions }) => definitions.some((node) => this.isOurs(node)));
    const special = ["receive", "fallback"].find((name) => this.contract.abi.some(({ type }) => type === name));
    const changing = [
      ...own.filter((entry) => !isView(entry)).flatMap((entry) => this.function(entry)),
      ...(special === undefined ? [] : [`#### ${special}`, ...callerLine(this.callerOf(special, special))]),
    ];
    const reading = own.filter(isView).flatMap((entry) => this.function(entry));
    const inherited = all.filter((entry) => !own.includes(entry)).map((entry) => this.inheritedRow(entry));
    return [
      ...headed("### Functions that change state", changing),
      ...headed("### Functions that read", reading),
      ...headed("### Functions of OpenZeppelin, as they are", table(["function", "selector", "caller"], inherited)),
    ];
  }

  private function(entry: Entry): Blocks {
    const { name, signature, selector, definitions, inputs = [], outputs, stateMutability } = entry;
    const doc = docOf(definitions);
    const documented = definitions.find((node) => saysSomething(natspecOf(node))) ?? definitions.at(-1);
    const declares = ({ nodes }: ContractDefinition): boolean => nodes.some((node) => node === documented);
    const declaredIn = this.contract.bases.find(declares)?.name ?? "";
    if (!saysSomething(doc) || definitions.map(natspecOf).some(hidesATag)) {
      this.unexplained.push({ contract: this.contract.name, declaredIn, signature });
    }
    const kind = stateMutability === "nonpayable" ? "" : `, ${stateMutability}`;
    return [
      `#### ${name}`,
      `${code(`${name}(${listed(inputs)})`)}${returned(listed(outputs))}`,
      `Selector ${code(selector)}${kind}, declared by ${code(declaredIn)}.`,
      ...doc.text,
      ...(isView(entry) ? [] : callerLine(this.callerOf(name, signature))),
      ...parameterTable("parameter", inputs, doc),
      ...doc.returns.map((text) => `Returns: ${text}`),
      ...this.reverts(implemented(definitions).slice(0, 1)),
    ];
  }

  private inheritedRow(entry: Entry): readonly string[] {
    const { name, signature, selector, outputs = [] } = entry;
    const found = this.callerOf(name, signature) ?? this.callers.get("Managed contracts")?.get(name);
    const called = `${code(signature)}${returned(outputs.map(({ type }) => type).join(", "))}`;
    return [called, code(selector), isView(entry) ? "reads" : (found?.caller ?? "")];
  }

  private callerOf(name: string, signature: string): Caller | undefined {
    const functions = this.callers.get(this.contract.name);
    return functions?.get(signature) ?? functions?.get(name);
  }

  private reverts(functions: readonly FunctionDefinition[]): Blocks {
    const names = revertsOf(this.contract, functions);
    return names.length === 0 ? [] : [`Reverts with ${names.map(code).join(", ")}.`];
  }
}

/** Returns the comment of the first definition that has one. */
function docOf(definitions: readonly Node[]): Natspec {
  const docs = definitions.map(natspecOf);
  return {
    ...(docs.find(saysSomething) ?? natspecOf(undefined)),
    title: docs.find(({ title }) => title !== "")?.title ?? "",
    text: docs.find(({ text }) => text.length > 0)?.text ?? [],
  };
}

function implemented(nodes: readonly Node[]): readonly FunctionDefinition[] {
  return nodes.filter((node) => node.nodeType === "FunctionDefinition").filter((node) => node.implemented);
}

function callerLine(found: Caller | undefined): Blocks {
  return found === undefined ? [] : [`Caller: ${found.caller}. Effect: ${found.effect}.`];
}

function parameterTable(heading: string, parameters: readonly JsonFragmentType[], { params }: Natspec): Blocks {
  const rows = parameters.flatMap(({ name = "", ...parameter }) => {
    const meaning = params.get(name);
    return meaning === undefined ? [] : [[code(name), code(typeOf(parameter)), cell(meaning)]];
  });
  return table([heading, "type", "meaning"], rows);
}

/** Returns the table row that documents an event or an error. */
function rowOf({ name, inputs, selector, definitions }: Entry): readonly string[] {
  const { text, params } = docOf(definitions);
  const meaning = [
    ...text,
    ...Array.from(params, ([parameter, description]) => `${code(parameter)}: ${description}`),
  ].join(" ");
  return [code(`${name}(${listed(inputs)})`), code(selector), cell(meaning)];
}
