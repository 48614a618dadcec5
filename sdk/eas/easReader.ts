import { ZeroHash, toBeHex } from "ethers";
import type { AbiTypes, Args, ContractAbi, FunctionName, Returned } from "../../protocol/contractAbi";
import { QSC_FACTORY } from "../../protocol/abi/qscFactory";
import type { EasAttestationPage } from "../../protocol/apps/eas/easApi";
import { EAS } from "../../protocol/abi/eas";
import { SCHEMA_REGISTRY } from "../../protocol/abi/schemaRegistry";
import * as format from "../../protocol/apps/eas/attestations";
import type { Branch, AttestationKind, EasAttestation } from "../../protocol/apps/eas/attestations";

/**
 * The maximum number of attestations to request from the indexer. It exceeds the maximum length of one chain of trace
 * steps, so any longer trace already shows a fork within these entries.
 */
const MAX_LISTED = 100;

export interface EasSource {
  readonly eas: string;
  /** Address of `QSCFactory`. */
  readonly factory: string;
  /** The chain's current time, in Unix seconds. */
  readonly now: number;
  call(to: string, data: string): Promise<string>;
  /**
   * Queries an indexer's `/api/attestations` route. Without it, later trace steps, forks and consents cannot be found.
   */
  readonly list?: ((query: string) => Promise<EasAttestationPage>) | undefined;
}

/** A valid EAS attestation, together with the attestations that relate to it. */
export interface Examined {
  readonly attestation: EasAttestation;
  readonly trace?: Branch;
  /** The consents given by the attestation's subject that are currently in force. */
  readonly consents: readonly EasAttestation[];
  /** True if the attestation requires its subject's consent and has none in force. */
  readonly isWithheld: boolean;
  /**
   * How complete the indexer's list of trace steps or consents is:
   * - `whole`: no entries are known to be missing.
   * - `cut`: the list was truncated after 100 entries.
   * - `behind`: the indexer is unavailable or lags behind the chain.
   */
  readonly listing: "whole" | "cut" | "behind";
}

/**
 * Reads EAS attestations from the chain and caches them. An indexer is used only to discover attestation IDs, so it can
 * hide an attestation but cannot forge one.
 */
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

  /**
   * Registers the EAS schema for a kind of attestation by calling `send`, unless the schema is already registered. A
   * failure of `send` is ignored if someone else registered the schema in the meantime.
   */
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

  /**
   * Follows an attestation's references backwards, and returns the whole chain, from the oldest attestation to this
   * one. Returns `undefined` if an attestation in the chain is missing or is not a valid successor of the one it refers
   * to, or if the chain is too long.
   */
  async lineOf(attestation: EasAttestation): Promise<readonly [EasAttestation, ...EasAttestation[]] | undefined> {
    const line: [EasAttestation, ...EasAttestation[]] = [attestation];
    while (line[0].refersTo !== undefined) {
      const earlier = await this.attestation(line[0].refersTo);
      if (!earlier || !format.follows(line[0], earlier) || line.length === format.ATTESTATION_LIMITS.stepsInLine) {
        return undefined;
      }
      line.unshift(earlier);
    }
    return line;
  }

  /**
   * Loads an attestation together with its trace or consents. If `uid` identifies a consent, the attestation that it
   * consents to is examined instead.
   * @returns The result, `unknown` if no such attestation is found, or `stray` for a trace step or consent that is not
   * a valid successor of the attestation it refers to.
   */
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

  /**
   * Reads from the chain the attestations that the indexer lists for `query`, and adds any of the `known` attestations
   * that the indexer omitted.
   */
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
