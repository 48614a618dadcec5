import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import { appToolFiles } from "../modules";
import type { Source } from "../sourceSelection";

/** A source element that a finding refers to, as it appears in Slither's JSON output. */
interface Element {
  readonly type: string;
  readonly name: string;
  readonly source_mapping?: { readonly filename_relative?: string | undefined } | undefined;
  readonly type_specific_fields?: { readonly parent?: Element | null | undefined } | undefined;
}

const elementSchema: z.ZodType<Element> = z.object({
  type: z.string(),
  name: z.string(),
  source_mapping: z.object({ filename_relative: z.string().optional() }).optional(),
  type_specific_fields: z.object({ parent: z.lazy(() => elementSchema).nullish() }).optional(),
});

export const slitherOutputSchema = z.object({
  success: z.boolean(),
  error: z.string().nullish(),
  results: z
    .object({
      detectors: z
        .array(
          z.object({
            check: z.string(),
            impact: z.string(),
            description: z.string(),
            elements: z.array(elementSchema),
          }),
        )
        .default([]),
    })
    .default({ detectors: [] }),
});

/**
 * Schema of a triage file, which lists accepted findings with their reasons. Each item of `where` is either a finding's
 * subject (see `subjectOf`) or a contract name, which covers all of that check's findings in the contract.
 */
export const triageSchema = z.array(
  z.strictObject({
    check: z.string().min(1),
    where: z.array(z.string().min(1)).min(1),
    reason: z.string().min(20),
  }),
);

export type Finding = z.infer<typeof slitherOutputSchema>["results"]["detectors"][number];
export type Triage = z.infer<typeof triageSchema>;

/** Reads the triaged findings of the core contracts and of each application in `tools/apps`. */
export const readTriage = (): Triage =>
  [resolve(__dirname, "../../slither.triage.json"), ...appToolFiles("slither.triage.json")].flatMap((file) =>
    triageSchema.parse(JSON.parse(readFileSync(file, "utf8"))),
  );

const pathOf = ({ name, type_specific_fields: fields }: Element): string =>
  !fields?.parent || fields.parent.type === "file" ? name : `${pathOf(fields.parent)}.${name}`;

const subjectElement = ({ elements }: Finding): Element | undefined =>
  elements.find(({ type }) => type !== "node") ?? elements[0];

/**
 * Returns the name of the contract, function or variable that a finding is about, such as `Vault.fund`. Unlike a line
 * number, this name stays the same when the file is edited.
 */
export function subjectOf(finding: Finding): string {
  const subject = subjectElement(finding);
  return subject === undefined ? "" : pathOf(subject);
}

/** The detector name given to the synthetic finding for a function that Slither skipped. */
const NOT_ANALYSED = "not-analysed";

/**
 * Parses Slither's log for functions whose intermediate representation it could not build. Slither skips such a
 * function and reports nothing in it, so each one is returned as a finding that must be triaged like any other.
 */
export function notAnalysed(messages: string): readonly Finding[] {
  const skipped = messages.matchAll(/Impossible to generate IR for (?:top level function )?(\S+) \(([^)#]+)/g);
  const found = new Map<string, Finding>();
  for (const [description, name = "", file = ""] of skipped) {
    const [contract, method] = name.split(".") as [string, string?];
    const parent = { type: "contract", name: contract };
    const element =
      method === undefined ? parent : { type: "function", name: method, type_specific_fields: { parent } };
    const elements = [{ ...element, source_mapping: { filename_relative: file } }];
    found.set(name, { check: NOT_ANALYSED, impact: "Unknown", description, elements });
  }
  return [...found.values()];
}

/**
 * Matches the source files that this project does not deploy: dependencies, mocks, test tools, and games that
 * developers write in their own clone.
 */
export const FOREIGN = /(^|\/)node_modules\/|^contracts\/(mocks|games|testing)\//;

/**
 * Returns true if the subject of a finding is in a production contract. Slither's `filter_paths` option is not used,
 * because it also drops findings in our contracts that merely involve a dependency, such as an inherited modifier.
 */
export function isOurs(finding: Finding): boolean {
  return !FOREIGN.test(subjectElement(finding)?.source_mapping?.filename_relative ?? "");
}

const contractOf = (subject: string): string => subject.split(".")[0] ?? "";

/** Returns the triage entries that accept a finding, each narrowed to the locations that match it. */
export function entriesFor(finding: Finding, triage: Triage): Triage {
  const subject = subjectOf(finding);
  return triage
    .filter(({ check }) => check === finding.check)
    .map((entry) => ({ ...entry, where: entry.where.filter((name) => `${subject}.`.startsWith(`${name}.`)) }))
    .filter(({ where }) => where.length > 0);
}

/** Returns the findings that are located in some sources, or are about a contract that one of them declares. */
export function findingsIn(sources: readonly Source[], findings: readonly Finding[]): readonly Finding[] {
  return findings.filter((finding) => {
    const file = subjectElement(finding)?.source_mapping?.filename_relative;
    const contract = contractOf(subjectOf(finding));
    return sources.some(({ path, contracts }) => file === `contracts/${path}` || contracts.includes(contract));
  });
}

/** Returns the entries of `Outcome.stale` that name a contract in some sources. */
export function staleIn(sources: readonly Source[], stale: readonly string[]): readonly string[] {
  const names = sources.flatMap(({ contracts }) => contracts);
  return stale.filter((entry) => names.includes(contractOf(entry.split(" ")[1] ?? "")));
}

export interface Outcome {
  /** Findings that have no triage entry. */
  readonly unexplained: readonly Finding[];
  /** Triage entries that no longer match any finding. */
  readonly stale: readonly string[];
  readonly triaged: number;
}

/**
 * Matches findings against the triage entries. An unmatched entry is not reported as stale if Slither skipped a
 * function of its contract, because Slither then also misses findings in that contract's other functions.
 */
export function compare(findings: readonly Finding[], triage: Triage): Outcome {
  const used = new Set<string>();
  const skipped = findings.filter(({ check }) => check === NOT_ANALYSED).map((each) => contractOf(subjectOf(each)));
  const unexplained = findings.filter((finding) => {
    const reasons = entriesFor(finding, triage).flatMap(({ check, where }) => where.map((name) => `${check} ${name}`));
    for (const reason of reasons) used.add(reason);
    return reasons.length === 0;
  });
  const stale = triage.flatMap(({ check, where }) =>
    where
      .filter((name) => !used.has(`${check} ${name}`) && !skipped.includes(contractOf(name)))
      .map((name) => `${check} ${name}`),
  );
  return { unexplained, stale, triaged: findings.length - unexplained.length };
}
