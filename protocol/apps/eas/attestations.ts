import { AbiCoder, ZeroAddress, ZeroHash, solidityPackedKeccak256, toUtf8Bytes } from "ethers";
import { EAS } from "../../abi/eas";
import { SCHEMA_REGISTRY } from "../../abi/schemaRegistry";
import { type RawAttestation } from "./eas";

export const ATTESTATION_KINDS = ["trace", "notice", "credit", "identity", "consent"] as const;
export type AttestationKind = (typeof ATTESTATION_KINDS)[number];

/** The limits on an attestation's fields and on the length of a trace. `lastTime` is the end of the year 9999. */
export const ATTESTATION_LIMITS = { lotBytes: 64, textBytes: 200, stepsInLine: 64, lastTime: 253_402_300_799 } as const;

/** The fields of an EAS attestation that its attester chooses. Times are in Unix seconds. */
export interface AttestationContent {
  readonly kind: AttestationKind;
  /**
   * For a trace, the account that may attest the next step. For a credit or identity attestation, the account that it
   * is about.
   */
  readonly subject?: string | undefined;
  /** The UID of the previous step of a trace, or of the attestation that a consent applies to. */
  readonly refersTo?: string | undefined;
  readonly lot?: string | undefined;
  /** The description of a trace step, or the title of a notice. */
  readonly text?: string | undefined;
  /** The SHA-256 hash of an attached file. */
  readonly document?: string | undefined;
  readonly validFrom?: number | undefined;
  readonly expires?: number | undefined;
}

/** A well-formed EAS attestation that uses one of `SCHEMAS`. Addresses are in lower case. */
export interface EasAttestation extends AttestationContent {
  readonly uid: string;
  readonly writer: string;
  readonly time: number;
  readonly revoked?: number | undefined;
}

const FIELDS = ["subject", "refersTo", "lot", "text", "document", "validFrom", "expires"] as const;
type Field = (typeof FIELDS)[number];

/**
 * Defines an EAS schema, with its required (`needs`) and optional (`allows`) fields.
 * @param columns The schema's field declarations in order, keyed by the `AttestationContent` field that each one holds.
 */
function schemaOf(columns: Partial<Record<Field, string>>, needs: readonly Field[], allows: readonly Field[]) {
  const text = Object.values(columns).join();
  const isRevocable = allows.includes("expires");
  const uid = solidityPackedKeccak256(["string", "address", "bool"], [text, ZeroAddress, isRevocable]);
  return { uid, text, isRevocable, encoded: Object.keys(columns) as Field[], needs, allows };
}

/**
 * The EAS schema of each kind of attestation. None has a resolver, and a kind that can expire is also revocable. The
 * schema UIDs do not depend on who registers them.
 */
export const SCHEMAS: Readonly<Record<AttestationKind, ReturnType<typeof schemaOf>>> = {
  trace: schemaOf(
    { lot: "string lot", text: "string step", document: "bytes32 document" },
    ["lot", "text"],
    ["subject", "refersTo", "document"],
  ),
  notice: schemaOf(
    { text: "string title", document: "bytes32 document", validFrom: "uint64 validFrom" },
    ["text", "document"],
    ["validFrom"],
  ),
  credit: schemaOf({ document: "bytes32 creditRecord" }, ["subject", "document"], ["expires"]),
  identity: schemaOf({ document: "bytes32 identityCheck" }, ["subject", "document"], ["expires"]),
  consent: schemaOf({ document: "bytes32 consentToShow" }, ["refersTo", "document"], ["expires"]),
};

export const kindOf = (schema: string): AttestationKind | undefined =>
  ATTESTATION_KINDS.find((kind) => SCHEMAS[kind].uid === schema);

export const needsConsent = (kind: AttestationKind | undefined): boolean => kind === "credit" || kind === "identity";

/**
 * Normalizes user input to the form that attestations require: Unicode NFC, trimmed, and with single spaces between
 * words.
 */
export const tidyText = (text: string): string => text.normalize("NFC").replace(/\s+/g, " ").trim();

const isText = (text: string, maxBytes: number): boolean =>
  /^[^\p{Cc}\p{Cs}\p{Default_Ignorable_Code_Point}]+$/u.test(text) &&
  text === tidyText(text) &&
  toUtf8Bytes(text).length <= maxBytes;

/**
 * Returns the first field that is missing, not allowed for this kind, or out of range. Returns undefined if the content
 * is valid. Clients ignore attestations that have such a field.
 */
export function faultOf(content: AttestationContent): Field | undefined {
  const { needs, allows } = SCHEMAS[content.kind];
  return FIELDS.find((field) => {
    const value = content[field];
    if (value === undefined) return needs.includes(field);
    if (!needs.includes(field) && !allows.includes(field)) return true;
    if (typeof value === "number") return !(value > 0 && value <= ATTESTATION_LIMITS.lastTime);
    return (field === "lot" || field === "text") && !isText(value, ATTESTATION_LIMITS[`${field}Bytes`]);
  });
}

function dataOf(content: AttestationContent): string {
  const { text, encoded } = SCHEMAS[content.kind];
  return AbiCoder.defaultAbiCoder().encode(
    text.split(","),
    encoded.map((field) => content[field] ?? ZeroHash),
  );
}

/** Returns the calldata that registers this kind's schema in the EAS schema registry. */
export const encodeRegister = (kind: AttestationKind): string =>
  SCHEMA_REGISTRY.encodeFunctionData("register", [SCHEMAS[kind].text, ZeroAddress, SCHEMAS[kind].isRevocable]);

export function encodeAttest(content: AttestationContent): string {
  const { kind, subject = ZeroAddress, expires = 0, refersTo = ZeroHash } = content;
  const { uid, isRevocable } = SCHEMAS[kind];
  const data = {
    recipient: subject,
    expirationTime: expires,
    revocable: isRevocable,
    refUID: refersTo,
    data: dataOf(content),
    value: 0,
  };
  return EAS.encodeFunctionData("attest", [{ schema: uid, data }]);
}

export const encodeRevoke = (attestations: readonly Pick<EasAttestation, "kind" | "uid">[]): string =>
  EAS.encodeFunctionData("multiRevoke", [
    attestations.map(({ kind, uid }) => ({ schema: SCHEMAS[kind].uid, data: [{ uid, value: 0 }] })),
  ]);

/**
 * Decodes and validates an attestation, because EAS does not check data against its schema. Returns undefined if the
 * attestation is malformed or uses an unknown schema.
 */
export function decodeAttestation(raw: RawAttestation): EasAttestation | undefined {
  const { uid, attester, recipient, refUID, time, expirationTime, revocationTime, data } = raw;
  const kind = kindOf(raw.schema);
  if (kind === undefined || raw.revocable !== SCHEMAS[kind].isRevocable) return undefined;
  const given = Object.entries({
    subject: recipient.toLowerCase(),
    refersTo: refUID,
    expires: expirationTime,
    revoked: revocationTime,
    ...decodeData(kind, data),
  })
    .filter(([, value]) => value !== 0n && value !== ZeroHash && value !== ZeroAddress)
    .map(([field, value]) => [field, typeof value === "bigint" ? Number(value) : value] as const);
  const attestation = { uid, kind, writer: attester.toLowerCase(), time: Number(time), ...Object.fromEntries(given) };
  return faultOf(attestation) === undefined && dataOf(attestation) === data ? attestation : undefined;
}

function decodeData(kind: AttestationKind, data: string): Readonly<Record<string, string | bigint>> {
  const { text, encoded } = SCHEMAS[kind];
  try {
    const values = AbiCoder.defaultAbiCoder().decode(text.split(","), data);
    return Object.fromEntries(encoded.map((field, at) => [field, values[at]]));
  } catch {
    return {};
  }
}

/**
 * Returns true if `attestation` is a trace step that continues `earlier`, or a consent to `earlier`. In both cases, its
 * attester must be the subject of `earlier`.
 */
export const follows = (attestation: EasAttestation, earlier: EasAttestation): boolean =>
  attestation.refersTo === earlier.uid &&
  attestation.writer === earlier.subject &&
  (attestation.kind === "trace"
    ? earlier.kind === "trace" && attestation.lot === earlier.lot
    : needsConsent(earlier.kind) && attestation.document === earlier.document);

export const isInForce = ({ revoked, expires = Infinity }: EasAttestation, now: number): boolean =>
  revoked === undefined && now < expires;

/**
 * Returns the time from which a notice applies. It is never before the attestation was made, so a notice cannot be
 * backdated.
 */
export const appliesFrom = ({ time, validFrom = 0 }: EasAttestation): number => Math.max(time, validFrom);

/** A sequence of consecutive steps in a trace, up to the end of the trace or the next fork. */
export interface Branch {
  readonly steps: readonly EasAttestation[];
  /** The branches that continue after these steps. There are either none, or at least two. */
  readonly forks: readonly Branch[];
}

/**
 * Arranges the trace steps of the lot that starts with `first` into a tree, and ignores all other attestations. If the
 * same attester started the lot more than once, that also counts as a fork.
 */
export function traceOf(first: EasAttestation, attestations: readonly EasAttestation[]): Branch {
  const grow = (next: readonly EasAttestation[], depth: number): Branch => {
    const [step, other] = next;
    if (step === undefined || depth > ATTESTATION_LIMITS.stepsInLine) return { steps: [], forks: [] };
    if (other !== undefined) return { steps: [], forks: next.map((each) => grow([each], depth)) };
    const later = attestations.filter((each) => follows(each, step));
    const { steps, forks } = grow(later, depth + 1);
    return { steps: [step, ...steps], forks };
  };
  const starts = attestations.filter(
    ({ writer, lot, refersTo }) => writer === first.writer && lot === first.lot && !refersTo,
  );
  return grow(starts, 1);
}

export const stepsOf = ({ steps, forks }: Branch): readonly EasAttestation[] => [...steps, ...forks.flatMap(stepsOf)];
