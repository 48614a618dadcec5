import type { EasAttestationPage } from "../../../../protocol/apps/eas/easApi";
import { attestedIn } from "../../../../protocol/apps/eas/eas";
import * as format from "../../../../protocol/apps/eas/attestations";
import { EasReader } from "../../../../sdk/eas/easReader";
import { simulate, timeOf } from "../../chain/chain";
import { askLists } from "../../chain/events";
import { UserFacingError } from "../../ui/userFacingError";
import { payingTo, type Account } from "../../chain/receiver";
import type { Site } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { momentText } from "../../ui/text";

const FAULTS: Readonly<Record<string, string>> = {
  lot: t("Enter a lot name of up to 64 letters or 21 Chinese characters, with no invisible characters."),
  text: t("Enter up to 200 letters or 66 Chinese characters, with no invisible characters."),
  document: t("Choose a file to attest."),
};

/** An EAS attestation to be created, with the texts for its transaction review. */
interface Draft {
  readonly label: string;
  readonly effect: string;
  readonly warning?: string | false;
  readonly content: format.AttestationContent;
  readonly subject?: Account | undefined;
  /** Runs after the review, before anything is signed. */
  readonly onConfirmed?: () => void;
}

const easOf = ({ home }: Site): string => home.optional?.EAS ?? "";

const listAttestations = (site: Site, query: string) =>
  askLists<EasAttestationPage>(site, `/api/attestations?${query}`);

async function readerOf(site: Site): Promise<EasReader> {
  const { home, contracts } = site;
  return new EasReader({
    eas: easOf(site),
    factory: contracts.QSCFactory,
    now: Number(await timeOf(home)),
    call: (to, data) => simulate(home, { chainId: home.chainId, to, data }),
    list: (query) => listAttestations(site, query),
  });
}

/** The chain's current time, and the attesters that are certified at that time. */
export interface Marks {
  readonly now: number;
  readonly certified: readonly string[];
}

async function marksOf(reader: EasReader, attestations: readonly format.EasAttestation[]): Promise<Marks> {
  const found = await Promise.all(
    attestations.map(async ({ writer }) => ((await reader.isCertified(writer)) ? [writer] : [])),
  );
  return { now: reader.source.now, certified: found.flat() };
}

/** Reads an EAS attestation, together with its supply chain trace or its consents. */
export async function readAttestation(site: Site, uid: string) {
  const reader = await readerOf(site);
  const found = await reader.examine(uid);
  if (typeof found === "string") return found;
  const attestations = found.trace ? format.stepsOf(found.trace) : [found.attestation];
  const depth = (await reader.lineOf(found.attestation))?.length ?? 0;
  return { ...found, attestations, depth, marks: await marksOf(reader, attestations) };
}
export type AttestationDetails = Exclude<Awaited<ReturnType<typeof readAttestation>>, string>;

/**
 * Returns the text for an attestation with no known consent. If the indexer's list is incomplete, a consent may exist
 * that it has not listed.
 */
export const noConsentText = (listing: AttestationDetails["listing"]): string =>
  listing === "whole"
    ? t("None found. This site shows the attestation only to its attester and its subject.")
    : t("Unknown, because the indexer’s response is incomplete.");

/**
 * Finds the EAS attestations for a file's hash and verifies them on chain. Anyone can attest to a copied hash, so it
 * returns the oldest ones from certified attesters and the oldest ones overall.
 */
export async function findByFile(site: Site, hash: string) {
  const first = (writers: string) => listAttestations(site, `document=${hash}&writers=${writers}&order=oldest&limit=5`);
  const [reader, certified, all] = await Promise.all([readerOf(site), first("certified"), first("all")]);
  const uids = [certified, all].flatMap(({ rows, withheld = [] }) => [...rows.map(({ uid }) => uid), ...withheld]);
  const check = async (uid: string) => {
    const attestation = await reader.attestation(uid);
    if (attestation?.document !== hash || attestation.kind === "consent") return [];
    // A trace step only shows that its attester recorded the file. The step's own page verifies the trace.
    const found = format.needsConsent(attestation.kind)
      ? await reader.examine(uid)
      : { attestation, isWithheld: false };
    return typeof found === "string" ? [] : [found];
  };
  const matches = (await Promise.all([...new Set(uids)].map(check))).flat();
  const marks = await marksOf(
    reader,
    matches.map(({ attestation }) => attestation),
  );
  return { matches, marks, hasMore: all.next !== undefined, isSyncing: all.isSyncing };
}

/**
 * Returns a warning if adding a trace step could create a fork, because the indexer already has a step at that position
 * or is unavailable. Otherwise, returns false.
 */
export async function forkWarning(
  { site, address }: ConnectedAccount,
  { lot = "", refersTo }: format.AttestationContent,
): Promise<string | false> {
  const place = refersTo ? `refersTo=${refersTo}` : `origin=${address}&lot=${encodeURIComponent(lot)}`;
  const found = await listAttestations(site, `${place}&limit=1`).catch(() => undefined);
  if (found === undefined) {
    return t("The indexer is unavailable. If you have already added this step, adding it again creates a fork.");
  }
  return (
    found.rows.length > 0 &&
    t("You have already added this step for this lot. Adding another creates a permanent fork.")
  );
}

/**
 * Creates an EAS attestation and returns its UID. If it is the first attestation of its kind on the network, the schema
 * is registered first.
 * @throws UserFacingError if the content is invalid or a transaction fails.
 */
export async function writeAttestation(user: ConnectedAccount, draft: Draft): Promise<string> {
  const { site } = user;
  const { label, effect, warning, subject } = draft;
  const content = { ...draft.content, subject: subject?.address };
  const { chainId } = site.home;
  const fault = format.faultOf(content);
  const reader = await readerOf(site);
  if (fault !== undefined || (content.expires ?? Infinity) <= reader.source.now) {
    throw new UserFacingError("BAD_ATTESTATION", FAULTS[fault ?? ""] ?? t("Choose a future date, or leave it empty."));
  }
  await reader.register(content.kind, (call) => {
    const terms = {
      amount: null,
      effect: t(
        "This is the first attestation of its type, so its schema must be registered first. This happens only once per network.",
      ),
    };
    return transact(user, { label: t("Register schema"), call: { ...call, chainId }, terms });
  });
  const { review } = subject ? payingTo(user, subject) : user;
  const call = { chainId, to: easOf(site), data: format.encodeAttest(content) };
  const { validFrom, expires } = content;
  const [time, words] = validFrom ? [validFrom, t("Effective from")] : [expires, t("Valid until")];
  const when = time === undefined ? undefined : `${words} ${momentText(Math.max(time, reader.source.now))}`;
  const { logs = [] } = await transact(
    { ...user, review: (terms) => review(terms).then(draft.onConfirmed) },
    { label, call, terms: { effect, amount: null, when, to: content.subject, ...(warning && { warning }) } },
  );
  return attestedIn(logs, call.to, user.address) ?? "";
}

export async function revoke(
  user: ConnectedAccount,
  label: string,
  effect: string,
  attestations: readonly format.EasAttestation[],
): Promise<void> {
  const call = { chainId: user.site.home.chainId, to: easOf(user.site), data: format.encodeRevoke(attestations) };
  await transact(user, { label, call, terms: { effect, amount: null } });
}
