import { Interface, ParamType, type ErrorFragment, type EventFragment, type FunctionFragment } from "ethers";
import { nodesOf, numbersOf, textOf, type AstNode } from "./ast";
import type { Compiled } from "./build";
import type { Callers } from "./callers";
import { capital, cell } from "./text";
import { hidesATag, natspecOf, saysSomething, type Natspec } from "./natspec";
import { Reverts } from "./reverts";

/** A function without a comment, and its declaring contract. */
export interface Unexplained {
  readonly contract: string;
  readonly declaredIn: string;
  readonly signature: string;
}

export interface Section {
  readonly markdown: string;
  readonly unexplained: readonly Unexplained[];
  /** Structs and enums in the signatures of its functions. */
  readonly types: readonly AstNode[];
}

const isOurs = (source: string): boolean => source.startsWith("contracts/");

const sourceLink = (source: string): string => (isOurs(source) ? `[\`${source}\`](../../${source})` : `\`${source}\``);

/** Returns a type's name in the source. */
function typeName(type: ParamType, internalTypes: ReadonlyMap<ParamType, string>): string {
  return (internalTypes.get(type) ?? type.type).replace(/^(struct|enum|contract) /, "");
}

interface AbiParameter {
  readonly name?: string;
  readonly type?: string;
  readonly internalType?: string;
  readonly components?: readonly AbiParameter[];
}

/** Writes the reference of one contract. */
class ContractSection {
  readonly #contract: Compiled;
  readonly #callers: Callers;
  readonly #abi: Interface;
  readonly #bases: readonly AstNode[];
  readonly #reverts: Reverts;
  readonly #unexplained: Unexplained[] = [];

  constructor(contract: Compiled, callers: Callers) {
    this.#contract = contract;
    this.#callers = callers;
    this.#abi = new Interface(contract.abi);
    this.#reverts = new Reverts(contract);
    this.#bases = numbersOf(contract.node, "linearizedBaseContracts").flatMap((id) => this.#byId(id));
  }

  render(): Section {
    const { name, node } = this.#contract;
    const { title, text } = this.#docOf([...this.#ownInterface(), node]);
    const heading = this.#contract.isDeployed ? name : `${name} (interface)`;
    const lines = [
      `## ${heading}`,
      "",
      ...(title === "" || title === name ? [] : [`**${capital(title.replace(new RegExp(`^${name}: `), ""))}**`, ""]),
      ...text.flatMap((paragraph) => [paragraph, ""]),
      `Source: ${sourceLink(this.#contract.source)}. ${this.#inheritance(node)}`,
      "",
      ...this.#creation(),
      ...this.#functions(),
      ...this.#events(),
      ...this.#errors(),
    ];
    return { markdown: lines.join("\n"), unexplained: this.#unexplained, types: this.#typesOf() };
  }

  #byId(id: number): readonly AstNode[] {
    const node = this.#contract.build.byId.get(id);
    return node === undefined ? [] : [node];
  }

  #ownInterface(): readonly AstNode[] {
    return this.#bases.filter((base) => textOf(base, "name") === `I${this.#contract.name}`);
  }

  /** Returns the comment of the first definition that has one. */
  #docOf(definitions: readonly AstNode[]): Natspec {
    const docs = definitions.map(natspecOf);
    const text = docs.find((doc) => doc.text.length > 0)?.text ?? [];
    const found = docs.find(saysSomething) ?? natspecOf({ id: 0, nodeType: "" });
    return { ...found, title: docs.find(({ title }) => title !== "")?.title ?? "", text };
  }

  #inheritance(node: AstNode): string {
    const own = this.#bases.slice(1).filter((base) => isOurs(this.#contract.build.sourceOf.get(base.id) ?? ""));
    const foreign = this.#bases
      .filter(({ id }) => id !== node.id && !isOurs(this.#contract.build.sourceOf.get(id) ?? ""))
      .filter((base) => textOf(base, "contractKind") !== "interface");
    const listed = [...own, ...foreign].map((base) => `\`${textOf(base, "name")}\``);
    return listed.length === 0 ? "" : `Is: ${listed.join(", ")}.`;
  }

  /** Finds definitions in the bases and the used code by their selector. */
  #definitions(key: "functionSelector" | "errorSelector" | "eventSelector", selector: string): readonly AstNode[] {
    const used = [...numbersOf(this.#contract.node, "usedErrors"), ...numbersOf(this.#contract.node, "usedEvents")];
    const all = [...this.#bases.flatMap((base) => nodesOf(base, "nodes")), ...used.flatMap((id) => this.#byId(id))];
    return all.filter((node) => textOf(node, key) === selector.replace(/^0x/, ""));
  }

  #placeOf(definition: AstNode): { readonly name: string; readonly source: string } {
    const scope = definition.scope;
    const base =
      this.#bases.find((candidate) => nodesOf(candidate, "nodes").some(({ id }) => id === definition.id)) ??
      (typeof scope === "number" ? this.#contract.build.byId.get(scope) : undefined);
    if (base === undefined) return { name: "", source: "" };
    return { name: textOf(base, "name"), source: this.#contract.build.sourceOf.get(base.id) ?? "" };
  }

  #internalTypes(types: readonly ParamType[], abi: readonly AbiParameter[]): Map<ParamType, string> {
    return new Map(types.map((type, index) => [type, abi[index]?.internalType ?? type.type] as const));
  }

  #abiEntry(type: string, format: string): { inputs: readonly AbiParameter[]; outputs: readonly AbiParameter[] } {
    const found = this.#contract.abi.find(
      (entry) => entry.type === type && Interface.from([entry]).fragments[0]?.format("sighash") === format,
    );
    return {
      inputs: (found?.inputs ?? []) as readonly AbiParameter[],
      outputs: (found?.outputs ?? []) as readonly AbiParameter[],
    };
  }

  #list(types: readonly ParamType[], abi: readonly AbiParameter[], indexed = false): string {
    const internalTypes = this.#internalTypes(types, abi);
    return types
      .map((type) => [typeName(type, internalTypes), indexed && type.indexed ? "indexed" : "", type.name])
      .map((words) => words.filter((word) => word !== "").join(" "))
      .join(", ");
  }

  #creation(): readonly string[] {
    if (!this.#contract.isDeployed) return [];
    const constructors = this.#bases
      .flatMap((base) => nodesOf(base, "nodes"))
      .filter((node) => textOf(node, "kind") === "constructor");
    const constructorNode = constructors.find(({ scope }) => scope === this.#contract.node.id);
    const inputs = this.#abi.deploy.inputs;
    if (constructorNode === undefined || inputs.length === 0) return [];
    const entry = this.#contract.abi.find(({ type }) => type === "constructor");
    const abi = (entry?.inputs ?? []) as readonly AbiParameter[];
    const doc = natspecOf(constructorNode);
    return [
      "### Creation",
      "",
      `\`constructor(${this.#list(inputs, abi)})\``,
      "",
      ...doc.text.flatMap((paragraph) => [paragraph, ""]),
      ...this.#parameterTable(inputs, abi, doc, "argument"),
      ...this.#revertsOf(constructors),
    ];
  }

  #functions(): readonly string[] {
    const fragments: FunctionFragment[] = [];
    this.#abi.forEachFunction((fragment) => fragments.push(fragment));
    const placed = fragments.map((fragment) => {
      const definitions = this.#definitions("functionSelector", fragment.selector);
      const documented = definitions.find((node) => saysSomething(natspecOf(node))) ?? definitions.at(-1);
      const isInherited = definitions.every((node) => !isOurs(this.#placeOf(node).source));
      return { fragment, definitions, documented, isInherited };
    });
    const own = placed.filter(({ isInherited }) => !isInherited);
    const inherited = placed.filter(({ isInherited }) => isInherited);
    const described = (isView: boolean): readonly string[] =>
      own
        .filter(({ fragment }) => fragment.constant === isView)
        .flatMap(({ fragment, definitions, documented }) => this.#function(fragment, definitions, documented));
    const [changing, reading] = [described(false), described(true)];
    const special = [
      ...(this.#abi.receive ? ["receive"] : []),
      ...(this.#abi.fallback && !this.#abi.receive ? ["fallback"] : []),
    ];
    return [
      ...(changing.length + special.length === 0 ? [] : ["### Functions that change state", "", ...changing]),
      ...special.flatMap((name) => [`#### ${name}`, "", ...this.#callerOf(name, name)]),
      ...(reading.length === 0 ? [] : ["### Functions that read", "", ...reading]),
      ...this.#inheritedFunctions(inherited.map(({ fragment }) => fragment)),
    ];
  }

  #function(
    fragment: FunctionFragment,
    definitions: readonly AstNode[],
    documented: AstNode | undefined,
  ): readonly string[] {
    const abi = this.#abiEntry("function", fragment.format("sighash"));
    const doc = this.#docOf(definitions);
    const place = documented === undefined ? { name: "", source: "" } : this.#placeOf(documented);
    const docs = definitions.map(natspecOf);
    if (!docs.some(saysSomething) || docs.some(hidesATag)) {
      this.#unexplained.push({
        contract: this.#contract.name,
        declaredIn: place.name,
        signature: fragment.format("sighash"),
      });
    }
    const outputs = this.#list(fragment.outputs, abi.outputs);
    const implementation = definitions.find(
      (node) => node.nodeType === "FunctionDefinition" && node.implemented === true,
    );
    const kind = fragment.stateMutability === "nonpayable" ? "" : `, ${fragment.stateMutability}`;
    return [
      `#### ${fragment.name}`,
      "",
      `\`${fragment.name}(${this.#list(fragment.inputs, abi.inputs)})\`${outputs === "" ? "" : ` → \`${outputs}\``}`,
      "",
      `Selector \`${fragment.selector}\`${kind}, declared by \`${place.name}\`.`,
      "",
      ...doc.text.flatMap((paragraph) => [paragraph, ""]),
      ...(fragment.constant ? [] : this.#callerOf(fragment.name, fragment.format("sighash"))),
      ...this.#parameterTable(fragment.inputs, abi.inputs, doc, "parameter"),
      ...doc.returns.flatMap((text) => [`Returns: ${text}`, ""]),
      ...this.#revertsOf(implementation === undefined ? [] : [implementation]),
    ];
  }

  #callerOf(name: string, signature: string): readonly string[] {
    const functions = this.#callers.get(this.#contract.name);
    const found = functions?.get(signature) ?? functions?.get(name);
    return found === undefined ? [] : [`Caller: ${found.caller}. Effect: ${found.effect}.`, ""];
  }

  #parameterTable(
    types: readonly ParamType[],
    abi: readonly AbiParameter[],
    doc: Natspec,
    heading: string,
  ): readonly string[] {
    const explained = types.filter(({ name }) => doc.params.has(name));
    if (explained.length === 0) return [];
    const internalTypes = this.#internalTypes(types, abi);
    return [
      `| ${heading} | type | meaning |`,
      "| --- | --- | --- |",
      ...explained.map(
        (type) =>
          `| \`${type.name}\` | \`${typeName(type, internalTypes)}\` | ${cell(doc.params.get(type.name) ?? "")} |`,
      ),
      "",
    ];
  }

  #revertsOf(callables: readonly AstNode[]): readonly string[] {
    const names = new Set(this.#reverts.of(callables).map((error) => `\`${textOf(error, "name")}\``));
    return names.size === 0 ? [] : [`Reverts with ${[...names].join(", ")}.`, ""];
  }

  #inheritedFunctions(fragments: readonly FunctionFragment[]): readonly string[] {
    if (fragments.length === 0) return [];
    return [
      "### Functions of OpenZeppelin, as they are",
      "",
      "| function | selector | caller |",
      "| --- | --- | --- |",
      ...fragments.map((fragment) => {
        const functions = this.#callers.get(this.#contract.name);
        const managed = this.#callers.get("Managed contracts");
        const signature = fragment.format("sighash");
        const found = functions?.get(signature) ?? functions?.get(fragment.name) ?? managed?.get(fragment.name);
        const outputs = fragment.outputs.map(({ type }) => type).join(", ");
        const returned = outputs === "" ? "" : ` → \`${outputs}\``;
        return `| \`${signature}\`${returned} | \`${fragment.selector}\` | ${fragment.constant ? "reads" : (found?.caller ?? "")} |`;
      }),
      "",
    ];
  }

  #events(): readonly string[] {
    const fragments: EventFragment[] = [];
    this.#abi.forEachEvent((fragment) => fragments.push(fragment));
    if (fragments.length === 0) return [];
    return [
      "### Events",
      "",
      "| event | topic 0 | meaning |",
      "| --- | --- | --- |",
      ...fragments.map((fragment) => {
        const abi = this.#abiEntry("event", fragment.format("sighash")).inputs;
        const doc = this.#docOf(this.#definitions("eventSelector", fragment.topicHash));
        const signature = `${fragment.name}(${this.#list(fragment.inputs, abi, true)})`;
        return `| \`${signature}\` | \`${fragment.topicHash}\` | ${cell(inOneLine(doc))} |`;
      }),
      "",
    ];
  }

  #errors(): readonly string[] {
    const fragments: ErrorFragment[] = [];
    this.#abi.forEachError((fragment) => fragments.push(fragment));
    if (fragments.length === 0) return [];
    return [
      "### Errors",
      "",
      "| error | selector | meaning |",
      "| --- | --- | --- |",
      ...fragments.map((fragment) => {
        const abi = this.#abiEntry("error", fragment.format("sighash")).inputs;
        const doc = this.#docOf(this.#definitions("errorSelector", fragment.selector));
        return `| \`${fragment.name}(${this.#list(fragment.inputs, abi)})\` | \`${fragment.selector}\` | ${cell(inOneLine(doc))} |`;
      }),
      "",
    ];
  }

  /** Returns the structs and enums named in the ABI. */
  #typesOf(): readonly AstNode[] {
    const names = new Set<string>();
    const note = (parameters: readonly AbiParameter[]): void => {
      for (const { internalType = "", components = [] } of parameters) {
        const named = /^(?:struct|enum) ([\w.]+)/.exec(internalType);
        if (named?.[1] !== undefined) names.add(named[1]);
        note(components);
      }
    };
    for (const { inputs, outputs } of this.#contract.abi) {
      note((inputs ?? []) as readonly AbiParameter[]);
      note((outputs ?? []) as readonly AbiParameter[]);
    }
    return [...this.#contract.build.sourceOf.keys()]
      .flatMap((id) => this.#byId(id))
      .filter(({ nodeType }) => nodeType === "StructDefinition" || nodeType === "EnumDefinition")
      .filter((node) => names.has(textOf(node, "canonicalName")))
      .filter(({ id }) => isOurs(this.#contract.build.sourceOf.get(id) ?? ""));
  }
}

/** Joins the text and parameters of an event's or error's comment. */
function inOneLine({ text, params }: Natspec): string {
  return [...text, ...[...params].map(([name, meaning]) => `\`${name}\`: ${meaning}`)].join(" ");
}

export function sectionOf(contract: Compiled, callers: Callers): Section {
  return new ContractSection(contract, callers).render();
}
