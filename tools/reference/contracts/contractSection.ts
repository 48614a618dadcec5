import { Fragment, id, type JsonFragment, type JsonFragmentType } from "ethers";
import type { FunctionDefinition } from "solidity-ast";
import type { Node } from "solidity-ast/node";
import type { RoleDefinition } from "../../../deploy/roles/roles";
import { isOurs, type Compiled } from "./build";
import { callerSentence, roleOf } from "./callers";
import { hidesATag, natspecOf, saysSomething, type Natspec } from "./natspec";
import { revertsOf } from "./reverts";
import { capital, code, headed, table, typeName } from "../../docs/blocks";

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

/** Renders the reference documentation for one contract. */
export class ContractSection {
  /** What is wrong with the NatSpec of the contract's functions. Populated by `render`. */
  readonly problems: string[] = [];

  constructor(
    private readonly contract: Compiled,
    private readonly roles: readonly RoleDefinition[],
  ) {}

  render(): Blocks {
    const { name, node, source, bases } = this.contract;
    const { title, text } = docOf([...bases.filter((base) => base.name === `I${name}`), node]);
    const ours = bases.slice(1).filter((base) => this.isOurs(base));
    const foreign = bases.filter((base) => !this.isOurs(base) && base.contractKind !== "interface");
    const inherited = [...ours, ...foreign].map((base) => code(base.name)).join(", ");
    return [
      `# ${name}`,
      ...(title === "" || title === name ? [] : [`**${capital(title.replace(new RegExp(`^${name}: `), ""))}**`]),
      ...text,
      `Source: [${code(source)}](../../../../${source}).${inherited === "" ? "" : ` Inherits from ${inherited}.`}`,
      ...this.creation(),
      ...this.functions(),
      ...headed("## Events", this.entries("event").flatMap(declaration)),
      ...headed("## Errors", this.entries("error").flatMap(declaration)),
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
      "## Constructor",
      code(`constructor(${listed(inputs)})`),
      ...doc.text,
      ...parameterList(inputs, doc),
      ...this.reverts(constructors),
    ];
  }

  private functions(): Blocks {
    const all = this.entries("function");
    const own = all.filter(({ definitions }) => definitions.some((node) => this.isOurs(node)));
    const changing = [
      ...own.filter((entry) => !isView(entry)).flatMap((entry) => this.function(entry)),
      ...this.special(),
    ];
    const reading = own.filter(isView).flatMap((entry) => this.function(entry));
    const inherited = all.filter((entry) => !own.includes(entry)).map((entry) => this.inheritedRow(entry));
    return [
      ...headed("## State-changing functions", changing),
      ...headed("## View functions", reading),
      ...headed("## Functions inherited from OpenZeppelin", table(["Function", "Selector"], inherited)),
    ];
  }

  private function(entry: Entry): Blocks {
    const { name, signature, selector, definitions, inputs = [], outputs, stateMutability } = entry;
    const doc = docOf(definitions);
    if (!saysSomething(doc)) this.report(signature, "has no NatSpec");
    if (definitions.map(natspecOf).some(hidesATag)) this.report(signature, "has two NatSpec tags on one line");
    const mutability = stateMutability === "nonpayable" ? "" : ` ${stateMutability}`;
    const returns = listed(outputs) === "" ? "" : ` returns (${listed(outputs)})`;
    return [
      `### ${name}`,
      code(`function ${name}(${listed(inputs)}) external${mutability}${returns}`),
      ...(isView(entry) ? doc.text : this.withCaller(name, signature, definitions)),
      ...parameterList(inputs, doc),
      ...doc.returns.map((text) => `**Returns:** ${text}`),
      ...this.reverts(implemented(definitions).slice(0, 1)),
      `**Selector:** ${code(selector)}`,
    ];
  }

  /** Describes the `receive` and `fallback` functions, which have no name in the ABI. */
  private special(): Blocks {
    const members = this.contract.bases.filter((base) => this.isOurs(base)).flatMap(({ nodes }) => nodes);
    return ["receive", "fallback"].flatMap((kind) => {
      const definitions = members.filter((node) => node.nodeType === "FunctionDefinition" && node.kind === kind);
      return headed(`### ${kind}`, definitions.length === 0 ? [] : this.withCaller(kind, kind, definitions));
    });
  }

  /** Returns a function's description, with the sentence about its callers in a paragraph of its own. */
  private withCaller(name: string, signature: string, definitions: readonly Node[]): Blocks {
    const { text } = docOf(definitions);
    const caller = definitions.map((node) => callerSentence(natspecOf(node))).find((found) => found !== undefined);
    const role = roleOf(this.roles, this.contract.source, name);
    if (caller === undefined) {
      this.report(
        signature,
        'does not say who may call it. Add a sentence that starts with "Anyone", "Only" or "Requires"',
      );
      return text;
    }
    if (role !== undefined && !caller.includes(code(role))) {
      this.report(signature, `does not name the role ${role}, which deploy/roles/roles.ts assigns to it`);
    }
    const rest = text.map((paragraph) => paragraph.replace(caller, "").replace("  ", " ").trim());
    return [...rest.filter((paragraph) => paragraph !== ""), `**Callers:** ${caller}`];
  }

  private report(signature: string, problem: string): void {
    this.problems.push(`${this.contract.name}.${signature} ${problem}.`);
  }

  private inheritedRow({ signature, selector }: Entry): readonly string[] {
    return [code(signature), code(selector)];
  }

  private reverts(functions: readonly FunctionDefinition[]): Blocks {
    const names = revertsOf(this.contract, functions);
    return names.length === 0 ? [] : [`**Errors:** ${names.map(code).join(", ")}`];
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

/** Lists the parameters that the NatSpec describes. */
function parameterList(parameters: readonly JsonFragmentType[], { params }: Natspec): Blocks {
  const items = parameters.flatMap(({ name = "" }) =>
    params.has(name) ? [`- ${code(name)}: ${params.get(name)}`] : [],
  );
  return items.length === 0 ? [] : [items.join("\n")];
}

/** Documents an event or an error. */
function declaration({ type, name, inputs = [], selector, definitions }: Entry): Blocks {
  const doc = docOf(definitions);
  return [
    `### ${name}`,
    code(`${type} ${name}(${listed(inputs)})`),
    ...doc.text,
    ...parameterList(inputs, doc),
    `**${type === "event" ? "Topic" : "Selector"}:** ${code(selector)}`,
  ];
}
