import { DAY, HOUR } from "../../protocol/durations";
import type { Polls } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { finding } from "../finding";
import type { EnvironmentReader } from "../parameters/environment";

export interface PollParameters {
  /** The maximum length of a poll's registration stage and of its voting stage. They cannot be changed later. */
  readonly pollSeconds: readonly bigint[];
}

/** The default stage lengths. */
const DEFAULTS: PollParameters = { pollSeconds: [DAY, 6n * DAY] };
const KEY = "POLL_SECONDS";

function readPolls(read: EnvironmentReader): PollParameters {
  const pollSeconds = Object.values(read.integers(KEY, "registration", "voting") ?? DEFAULTS.pollSeconds);
  if (pollSeconds.some((each) => each < HOUR || each > 30n * DAY)) {
    read.report(KEY, "each period must be from 3600 seconds (1 hour) to 2592000 seconds (30 days).");
  }
  return { pollSeconds };
}

const CONTRACTS = {
  Polls: {
    source: "contracts/apps/polls/Polls.sol",
    type: typechain<Polls>(),
    property: "polls",
    args: (_, { pollSeconds }) => pollSeconds,
  },
} as const satisfies ContractTable<PollParameters>;

/** Polls with secret ballots. */
export const POLLS_APP = {
  name: "polls",
  keys: [KEY],
  read: readPolls,
  local: DEFAULTS,
  contracts: CONTRACTS,
  async verify({ connect }, { pollSeconds }) {
    const polls = await connect(CONTRACTS.Polls);
    return [finding("Polls times", pollSeconds, [await polls.REGISTRATION_SECONDS(), await polls.VOTING_SECONDS()])];
  },
} as const satisfies Application<PollParameters>;
