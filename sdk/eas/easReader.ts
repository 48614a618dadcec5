import { ZeroHash, toBeHex } from "ethers";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { QSC_FACTORY } from "../../protocol/abi/qscFactory";
import type { EasAttestationPage } from "../../protocol/apps/eas/easApi";
import { EAS } from "../../protocol/abi/eas";
import { SCHEMA_REGISTRY } from "../../protocol/abi/schemaRegistry";
import * as format from "../../protocol/apps/eas/attestations";
import type { Branch, AttestationKind, EasAttestation } from "../../protocol/apps/eas/attestations";

/** More than one line can have, so a longer trace shows a fork among these. */
const MAX_LISTED = 100;

export interface EasSource {
  readonly eas: string;
  /** Address of `QSCFactory`. */
  readonly factory: string;
  /** The chain's time, in Unix seconds. */
  readonly now: number;
  call(to: string, data: string): Promise<string>;
  /** Asks an index's `/api/attestations`; absent: no later steps, forks or consents are found. */
  readonly list?: ((query: string) => Promise<EasAttestationPage>) | undefined;
}

/** A record that counts, with the records around it. */
export interface Examined {
  readonly attestation: EasAttestation;
  readonly trace?: Branch;
  /** The subject's consents that are in force. */
  readonly consents: readonly EasAttestation[];
  /** True if it needs a consent, and has none. */
  readonly isWithheld: boolean;
  /** The index's list of steps or consents: `cut` after 100, or `behind` the chain. */
  readonly listing: "whole" | "cut" | "behind";
}

/** Reads records from the chain, each once. An index only suggests ids, so it can hide a record but not forge one. */
export class EasReader {
  private readonly responses = new Map<string, Promise<string>>();

  constructor(readonly source: EasSource) {}

  async attestation(uid: string): Promise<EasAttestation | undefined> {
    return format.decodeAttestation(await this.view(this.source.eas, EAS, "getAttestation", uid));
  }

  async isCertified(writer: string): Promise<boolean> {
    const { validUntil } = await this.view(this.source.factory, QSC_FACTORY, "certificateOf", writer);
    return validUntil > this.source.now;
  }

  /** Has `send` register a kind's schema, unless anybody has done so before or meanwhile. */
  async register(
    kind: AttestationKind,
    send: (call: Record<"to" | "data", string>) => Promise<unknown>,
  ): Promise<void> {
    const to = await this.view(this.source.eas, EAS, "getSchemaRegistry");
    const isMissing = async (): Promise<boolean> => {
      this.responses.clear();
      return (await this.view(to, SCHEMA_REGISTRY, "getSchema", format.SCHEMAS[kind].uid)).uid === ZeroHash;
    };
    if (!(await isMissing())) return;
    await send({ to, data: format.encodeRegister(kind) }).catch(async (error: unknown) => {
      if (await isMissing()) throw error;
    });
  }

  /** Returns all that a record refers to, the oldest first, and itself; undefined if one does not follow the one before. */
  async lineOf(attestation: EasAttestation): Promise<readonly [EasAttestation, ...EasAttestation[]] | undefined> {
    const line: [EasAttestation, ...EasAttestation[]] = [attestation];
    while (line[0].refersTo !== undefined) {
      const earlier = await this.attestation(line[0].refersTo);
      if (!earlier || !format.follows(line[0], earlier) || line.length === format.ATTESTATION_LIMITS.stepsInLine)
        return undefined;
      line.unshift(earlier);
    }
    return line;
  }

  /** Examines a record; a consent's id leads to its record. `stray` is a step or consent that does not follow what it refers to. */
  async examine(uid: string): Promise<Examined | "unknown" | "stray"> {
    const asked = await this.attestation(uid);
    if (asked === undefined) return "unknown";
    const line = await this.lineOf(asked);
    if (line === undefined) return "stray";
    const [first] = line;
    const plain = { attestation: asked, consents: [], isWithheld: false, listing: "whole" } as const;
    if (first.kind === "notice") return plain;
    if (first.kind === "trace") {
      const query = `origin=${first.writer}&lot=${encodeURIComponent(first.lot ?? "")}`;
      const { attestations, listing } = await this.listed(query, line);
      return { ...plain, trace: format.traceOf(first, attestations), listing };
    }
    const isConsent = (each: EasAttestation) => format.follows(each, first) && format.isInForce(each, this.source.now);
    const { attestations, listing } = await this.listed(`kind=consent&refersTo=${first.uid}`, line.filter(isConsent));
    const consents = attestations.filter(isConsent);
    return { attestation: first, consents, isWithheld: consents.length === 0, listing };
  }

  /** Reads the records that the index lists, and adds those that it should list. */
  private async listed(query: string, known: readonly EasAttestation[]) {
    const page = await this.source
      .list?.(`${query}&order=oldest&limit=${MAX_LISTED}`)
      .then((told) => ({ ...told, uids: new Set(told.rows.slice(0, MAX_LISTED).map(({ uid }) => toBeHex(uid, 32))) }))
      .catch(() => undefined);
    const listed = page?.uids ?? new Set<string>();
    const missing = known.filter(({ uid }) => !listed.has(uid));
    const found = await Promise.all([...listed].map((uid) => this.attestation(uid)));
    const isBehind = page === undefined || page.isSyncing || missing.length > 0;
    const listing: Examined["listing"] = page?.next ? "cut" : isBehind ? "behind" : "whole";
    return { attestations: [...found.filter((each) => each !== undefined), ...missing], listing };
  }

  private async view<Abi extends AbiTypes, Name extends FunctionName<Abi>>(
    to: string,
    abi: ContractAbi<Abi>,
    name: Name,
    ...args: Args<Abi, Name>
  ): Promise<Returned<Abi, Name>> {
    const data = abi.encodeFunctionData(name, args);
    const response = this.responses.get(data) ?? this.source.call(to, data);
    this.responses.set(data, response);
    return abi.decodeReturned(name, await response);
  }
}
