import { KEEPER_PATH, consentData, pollSecretData } from "../../../../protocol/apps/polls/polls";
import { ServerError, ask } from "../../../../sdk/site/server";
import type { Fetch } from "../../../../sdk/transport/fetch";
import type { OwnerSecret } from "../../account/ownerSecret";
import type { Call } from "../../chain/chain";
import { Reverted } from "../../chain/reverted";
import { UserFacingError, type Sentences, type UserFacingErrorCode, dynamicCode } from "../../ui/userFacingError";
import type { Site } from "../../chain/site";
import { transact, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { pollsOf, readPoll, seatOf, type Poll } from "./polls";
import type { RingWork } from "./ringWork";

/** A member, with the ways to its secret and to the curve. */
export interface Voter {
  readonly user: ConnectedAccount;
  readonly secret: OwnerSecret;
  readonly work: RingWork;
}

/** Code of each failure after which only the member's own transaction helps, or waiting. */
export const NO_KEEPER = "NO_KEEPER";

/** The keeper answers when the transaction is mined, after those that came before it. */
const KEEPER_MS = 120_000;
/** Pauses before each reading of the counts: the pages' endpoint may be behind the keeper's. */
const RECOUNTS_MS = [0, 500, 1_500];

/** The contract's errors that the keeper passes on, and that the member's own transaction would meet as well. */
const REVERTS: readonly UserFacingErrorCode[] = ["TagUsed", "SeatNotOpen", "WrongPollStage"];
const REJECTIONS: Sentences = {
  OVERTAKEN: t("This stage of the poll has ended."),
  RATE_LIMITED: t("Too many requests. Wait a few seconds and try again."),
};
const KEEPER_FAILURES: Readonly<Record<string, string>> = {
  NOT_FOUND: t("This site has no keeper to submit votes. Vote on another site, or ask the operator to run one."),
  PAY_TOO_LOW: t("Gas now costs more than this poll prepaid. Try again later."),
  KEEPER_BALANCE_LOW: t("This site’s keeper cannot pay for gas. Contact the site’s operator."),
};

async function askKeeper<Value>({ server }: Site, path: string, body?: object): Promise<Value> {
  // A login's cookie would name the voter.
  const own = { credentials: "omit", signal: AbortSignal.timeout(KEEPER_MS) };
  const fetcher: Fetch = (url, init) => server.fetcher(url, { ...init, ...own });
  return ask<Value>({ ...server, fetcher }, KEEPER_PATH + path, body).catch((cause: ServerError): never => {
    const code = dynamicCode(cause.code);
    if (REVERTS.includes(code)) throw new Reverted(code);
    const [rejection, failure] = [REJECTIONS[code], KEEPER_FAILURES[code]];
    if (rejection !== undefined) throw new UserFacingError(code, rejection, { cause });
    throw new UserFacingError(NO_KEEPER, failure ?? t("This site’s keeper is not responding. Try again later."), {
      cause,
    });
  });
}

const payeeOf = async (site: Site): Promise<string> => (await askKeeper<{ payee: string }>(site, "")).payee;
const handOver = (site: Site, { data }: Call): Promise<unknown> => askKeeper(site, "/polls", { data });

/** Registers the voter's key, through the keeper; if that fails, by a transaction of its own. Throws UserFacingError. */
export async function takePart({ user, secret, work }: Voter, poll: Poll): Promise<void> {
  const { site, address } = user;
  const proven = await work.key(await secret.material(pollSecretData(poll)), poll, address);
  const callOf = (payee: string, consent: string): Call =>
    pollsOf(site).call("register", [poll.pollId, { seat: seatOf(poll, address), ...proven, payee, consent }]);
  try {
    const payee = await payeeOf(site);
    await handOver(site, callOf(payee, await secret.sign(consentData(poll, proven.key, payee))));
  } catch (error) {
    if ((error as UserFacingError).code !== NO_KEEPER) throw error;
    const warning = t(
      "No keeper is available, so you send this transaction yourself. The poll refunds your gas, but you may have to vote publicly.",
    );
    await transact(user, { label: t("Join poll"), call: callOf(address, "0x"), terms: { warning } });
  }
}

const noteName = ({ address }: ConnectedAccount, pollId: string): string => `voted:${pollId}:${address}`;

/** True if this browser knows that the holder has voted. It keeps no choice, and asks nobody for the tag. */
export const hasVoted = (user: ConnectedAccount, pollId: string): boolean =>
  user.store.getItem(noteName(user, pollId)) !== null;

/** Throws `NOT_COUNTED` unless a choice has gained a vote. Reading the whole poll tells the site nothing. */
async function requireCounted(site: Site, { pollId, choices }: Poll, choice: number): Promise<void> {
  for (const pauseMs of RECOUNTS_MS) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (Number((await readPoll(site, pollId))?.choices[choice]?.count) > Number(choices[choice]?.count)) return;
  }
  throw new UserFacingError("NOT_COUNTED", t("Your vote has not appeared yet. Send it again, or try another site."));
}

/** Votes through the keeper; or, `inPublic`, by a transaction of the voter's. Throws UserFacingError. */
export async function vote(voter: Voter, { pollId }: Poll, choice: number, inPublic = false): Promise<void> {
  const { user, secret, work } = voter;
  const { site, address, store } = user;
  // Read anew: the ring and the stage that the page shows may be of two blocks.
  const [poll, payee] = await Promise.all([readPoll(site, pollId), inPublic ? address : payeeOf(site)]);
  if (poll === null) throw new ServerError("RPC_UNAVAILABLE");
  const ballot = await work.ballot(await secret.material(pollSecretData(poll)), poll, { choice, payee });
  if (ballot === undefined)
    throw new UserFacingError(
      "RING_KEY_MISMATCH",
      t("Your voting key does not match. Vote with the wallet or passkey that you joined with."),
    );
  const call = pollsOf(site).call("vote", [pollId, ballot]);
  const effect = t("Your choice: {choice}", { choice: poll.choices[choice]?.text });
  const terms = { effect, warning: t("Your choice will be permanently public.") };
  const note = (): void => store.setItem(noteName(user, pollId), "1");
  const sent = inPublic
    ? transact(user, { label: t("Vote publicly"), call, terms })
    : handOver(site, call).then(() => requireCounted(site, poll, choice));
  await sent.then(note, (error: UserFacingError) => {
    if (error.code === "TagUsed") note();
    throw error;
  });
}
