import { KEEPER_PATH } from "../../../../protocol/api/keeper";
import { consentData, pollSecretData } from "../../../../protocol/apps/polls/polls";
import { ServerError, ask } from "../../../../sdk/site/server";
import { sleep } from "../../../../sdk/sleep";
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

/**
 * A poll member, with access to the secret that their voting key is derived from, and to the ring signature
 * computations.
 */
export interface Voter {
  readonly user: ConnectedAccount;
  readonly secret: OwnerSecret;
  readonly work: RingWork;
}

/**
 * Error code for any failure of the site's keeper to submit a transaction. The member can then only send the
 * transaction themselves or try again later.
 */
export const NO_KEEPER = "NO_KEEPER";

/**
 * Timeout for keeper requests. The keeper responds only after the transaction is mined, and it processes earlier
 * requests first.
 */
const KEEPER_MS = 120_000;
/**
 * Delay before each attempt to read the vote counts. Retries are needed because the web app's RPC node may lag behind
 * the keeper's.
 */
const RECOUNTS_MS = [0, 500, 1_500];

/**
 * Contract errors that the keeper forwards. The member's own transaction would revert with the same error, so there is
 * no point in sending one.
 */
const REVERTS: readonly UserFacingErrorCode[] = ["TagUsed", "SeatNotOpen", "WrongPollStage"];
const REJECTIONS: Sentences = {
  OVERTAKEN: t("This stage of the poll has ended."),
  RATE_LIMITED: t("Too many requests. Wait a few seconds and try again."),
};
const KEEPER_FAILURES: Readonly<Record<string, string>> = {
  NOT_FOUND: t("This site does not relay anonymous votes. Vote on another site, or ask the operator to enable it."),
  PAY_TOO_LOW: t("Gas now costs more than this poll prepaid. Try again later."),
  KEEPER_BALANCE_LOW: t("This site’s voting service cannot pay for gas. Contact the site’s operator."),
};

async function askKeeper<Value>({ server }: Site, path: string, body?: object): Promise<Value> {
  // Omit cookies and the client token, because they would identify the voter.
  const own = { credentials: "omit", signal: AbortSignal.timeout(KEEPER_MS) };
  const fetcher: Fetch = (url, init) => server.fetcher(url, { ...init, ...own });
  return ask<Value>({ ...server, fetcher, isAnonymous: true }, KEEPER_PATH + path, body).catch(
    (cause: ServerError): never => {
      const code = dynamicCode(cause.code);
      if (REVERTS.includes(code)) throw new Reverted(code);
      const rejection = REJECTIONS[code];
      const failure = KEEPER_FAILURES[code];
      if (rejection !== undefined) throw new UserFacingError(code, rejection, { cause });
      throw new UserFacingError(
        NO_KEEPER,
        failure ?? t("This site’s voting service is not responding. Try again later."),
        {
          cause,
        },
      );
    },
  );
}

const payeeOf = async (site: Site): Promise<string> => (await askKeeper<{ payee: string }>(site, "")).payee;
const handOver = (site: Site, { data }: Call): Promise<unknown> => askKeeper(site, "/polls", { data });

/**
 * Registers the member's voting key through the keeper. If the keeper is unavailable, the member sends the transaction
 * instead.
 * @throws UserFacingError if the registration fails.
 */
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
      "This site cannot send this transaction for you, so you send it yourself. The poll refunds your gas, but you may have to vote publicly.",
    );
    await transact(user, {
      label: t("Join poll"),
      call: callOf(address, "0x"),
      terms: { effect: poll.question, amount: null, warning },
    });
  }
}

const noteName = ({ address }: ConnectedAccount, pollId: string): string => `voted:${pollId}:${address}`;

/**
 * Returns true if this browser has recorded that the connected account voted. The choice is not stored, and the voter's
 * ring signature tag is never looked up on a server.
 */
export const hasVoted = (user: ConnectedAccount, pollId: string): boolean =>
  user.store.getItem(noteName(user, pollId)) !== null;

/**
 * Throws `NOT_COUNTED` unless the vote count of `choice` has increased. It reads the whole poll, so the request reveals
 * nothing about the vote to the site. The check also passes if the keeper drops the ballot while someone else votes for
 * the same choice.
 */
async function requireCounted(site: Site, { pollId, choices }: Poll, choice: number): Promise<void> {
  for (const pauseMs of RECOUNTS_MS) {
    await sleep(pauseMs);
    if (Number((await readPoll(site, pollId))?.choices[choice]?.count) > Number(choices[choice]?.count)) return;
  }
  throw new UserFacingError("NOT_COUNTED", t("Your vote has not appeared yet. Send it again, or try another site."));
}

/**
 * Casts a vote anonymously through the keeper. If `inPublic` is set, the voter sends the transaction instead, which
 * makes the choice public.
 * @throws UserFacingError if the vote fails.
 */
export async function vote(voter: Voter, { pollId }: Poll, choice: number, inPublic = false): Promise<void> {
  const { user, secret, work } = voter;
  const { site, address, store } = user;
  // Refetch the poll, because the displayed ring and stage may have been read at different blocks.
  const [poll, payee] = await Promise.all([readPoll(site, pollId), inPublic ? address : payeeOf(site)]);
  if (poll === null) throw new ServerError("RPC_UNAVAILABLE");
  const ballot = await work.ballot(await secret.material(pollSecretData(poll)), poll, { choice, payee });
  if (ballot === undefined) {
    throw new UserFacingError(
      "RING_KEY_MISMATCH",
      t("Your voting key does not match. Vote with the wallet or passkey that you joined with."),
    );
  }
  const call = pollsOf(site).call("vote", [pollId, ballot]);
  const effect = t("Your choice: {choice}", { choice: poll.choices[choice]?.text });
  const terms = { effect, amount: null, warning: t("Your choice will be permanently public.") };
  const note = (): void => store.setItem(noteName(user, pollId), "1");
  const sent = inPublic
    ? transact(user, { label: t("Vote publicly"), call, terms })
    : handOver(site, call).then(() => requireCounted(site, poll, choice));
  await sent.then(note, (error: UserFacingError) => {
    if (error.code === "TagUsed") note();
    throw error;
  });
}
