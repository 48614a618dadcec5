import type { Ballot, PollPlace } from "../../../../protocol/apps/polls/polls";
import { proveKey, ringSecretOf, signBallot, type RingPoll } from "../../../../protocol/apps/polls/ringSignature";

/**
 * The elliptic curve computations for polls: proving ownership of a voting key, and ring-signing a ballot. The web app
 * runs them in `ring.worker.ts`.
 */
export const RING_WORK = {
  key: async (material: string, poll: PollPlace, member: string) =>
    proveKey(ringSecretOf(material, poll), poll, member),
  ballot: async (material: string, poll: RingPoll, ballot: Pick<Ballot, "choice" | "payee">) =>
    signBallot(ringSecretOf(material, poll), poll, ballot, crypto.getRandomValues(new Uint8Array(32))),
};
export type RingWork = typeof RING_WORK;
