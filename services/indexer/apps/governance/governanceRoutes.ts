import { AbiCoder, keccak256, toBeHex, toQuantity } from "ethers";
import * as z from "zod";
import { COUNCIL_ACCESS_MANAGER } from "../../../../protocol/abi/councilAccessManager";
import * as api from "../../../../protocol/apps/governance/governanceApi";
import { pageOf } from "../../../../protocol/api/indexerApi";
import { ContractRevert } from "../../../../runtime/errors";
import { PAGING, PARAMETER, chainTime, known, paged, route, type Indexer, type Route } from "../../route";

const MAX_OPEN = 20;
/** Gas limit of a simulated call. The most expensive call that governance controls uses a third of it. */
const SIMULATION_GAS = 2_000_000;
/** Storage slot of `AccessManager._executionId`, which identifies the call that the manager is currently executing. */
const EXECUTION_SLOT = toBeHex(3, 32);

type Row = Record<"key" | "body" | "content", string> & Record<"deadline" | "eta", bigint | number>;
const proposalOf = ({ body, deadline, eta }: Row): api.IndexedProposal => ({
  ...(JSON.parse(body) as api.IndexedProposal),
  deadline: Number(deadline),
  eta: Number(eta),
});
const rowsOf = ({ store }: Indexer, rest: string, parameter: string | number): Promise<Row[]> =>
  store.query<Row>(`select key, body, deadline, eta from indexer_proposals where ${rest}`, [parameter]);

/**
 * Lists open proposals, sorted by votes in favor so that a flood of spam proposals cannot displace one that may pass.
 */
async function openProposals(indexer: Indexer): Promise<api.OpenProposals> {
  const now = await chainTime(indexer);
  const rows = await rowsOf(indexer, `expires_at > ? order by support desc, key desc limit ${MAX_OPEN}`, now);
  const count = "select count(*) as open from indexer_proposals where expires_at > ?";
  const [counted] = await indexer.store.query<{ open: bigint | number }>(count, [now]);
  return { rows: rows.map(proposalOf), more: Math.max(0, Number(counted?.open) - rows.length), now };
}

async function dueVotes(indexer: Indexer, account: string): Promise<api.DueVotes> {
  const voter = await indexer.store.entity("voter", account);
  if (voter === undefined || (await indexer.store.entity("removedValidator", account))) return { due: 0 };
  const now = await chainTime(indexer);
  // This filter and order keep ended proposals and newer pending ones from displacing an active one.
  const running = `expires_at > 0 and deadline >= ? order by support desc, key limit ${MAX_OPEN}`;
  const rows = (await rowsOf(indexer, running, now)).map(proposalOf);
  const idOf = ({ id }: api.IndexedProposal): string => `${id}:${account}`;
  const voted = await indexer.store.entities("voted", rows.map(idOf));
  const own = rows.filter((row) => voter.since <= row.snapshot && !voted.has(idOf(row)));
  const waits = own.map(({ snapshot, deadline }) => (now <= snapshot ? snapshot : deadline) + 1 - now);
  const due = own.filter(({ snapshot }) => snapshot < now).length;
  return { due, ...(own.length > 0 && { nextSeconds: Math.min(...waits) }) };
}

const simulated = {
  to: PARAMETER.address,
  data: z.string().regex(/^0x([0-9a-f]{2}){4,2048}$/, "expected 4 to 2,048 bytes in lowercase hex"),
};

/**
 * Simulates a call as the governor's `execute` would make it. The call comes from the access manager if the governor
 * has the required role, and directly from the governor otherwise.
 */
async function simulate({ home, abis }: Indexer, given: z.output<z.ZodObject<typeof simulated>>, signal: AbortSignal) {
  const { to, data } = given;
  const chain = known(home, "governor");
  const selector = data.slice(0, 10);
  const { AccessManager, StakeGovernor: own } = chain.config.contracts;
  const manager = known(AccessManager, "access manager").address;
  const governor = known(own, "governor").address;
  const question = {
    to: manager,
    data: COUNCIL_ACCESS_MANAGER.encodeFunctionData("canCall", [governor, to, selector]),
  };
  const isManaged = BigInt(`${await chain.ask("eth_call", [question, "latest"], signal)}`) !== 0n;
  const execution = keccak256(AbiCoder.defaultAbiCoder().encode(["address", "bytes4"], [to, selector]));
  const call = { to, data, gas: toQuantity(SIMULATION_GAS) };
  const params =
    isManaged && to !== governor.toLowerCase()
      ? [{ ...call, from: manager }, "latest", { [manager]: { stateDiff: { [EXECUTION_SLOT]: execution } } }]
      : [{ ...call, from: governor }, "latest"];
  try {
    await chain.ask("eth_call", params, signal);
    return { succeeds: true };
  } catch (error) {
    if (!(error instanceof ContractRevert)) throw error;
    const reason = error.data.slice(0, 10).padEnd(10, "0");
    const name = abis.flatMap((abi) => abi.dynamic.getError(reason)?.name ?? [])[0];
    return { succeeds: false, ...(name !== undefined && { error: name }) };
  }
}

/** The GET routes for governance. */
export const GOVERNANCE_ROUTES: readonly Route[] = [
  route({
    path: "/proposals",
    summary: "List all proposals, newest first",
    cost: "stored",
    input: PAGING,
    output: pageOf(api.proposalSchema),
    async handler(indexer, { before = "~", limit }) {
      const found = await rowsOf(indexer, `key < ? order by key desc limit ${limit + 1}`, before);
      const { rows, next } = paged(found, limit, ({ key }) => key);
      return { rows: rows.map(proposalOf), next };
    },
  }),
  route({
    path: "/proposals/:id",
    summary: "Get a proposal with its description and calls. Its events have the subject `proposal:<id>`",
    cost: "stored",
    input: { id: z.string().regex(/^\d{1,78}$/, "expected a proposal ID in decimal digits") },
    output: api.wholeProposalSchema,
    async handler({ store }, { id }) {
      const row = known(
        (await store.query<Row>("select * from indexer_proposals where id = ?", [id]))[0],
        "such proposal",
      );
      return { ...proposalOf(row), ...JSON.parse(row.content) };
    },
  }),
  route({
    path: "/open-proposals",
    summary: `List the ${MAX_OPEN} open proposals with the most votes in favor`,
    cost: "shared",
    input: {},
    output: api.openProposalsSchema,
    handler: openProposals,
  }),
  route({
    path: "/voters/:account",
    summary: "Count the active proposals on which an account has voting power and has not voted yet",
    cost: "live",
    input: { account: PARAMETER.address },
    output: api.dueVotesSchema,
    handler: (indexer, { account }) => dueVotes(indexer, account),
  }),
  route({
    path: "/governor/simulation",
    summary:
      "Simulate one call, without value, as if a proposal executed it now. " +
      "The result comes from one RPC endpoint and is not verified",
    cost: "remote",
    input: simulated,
    output: api.simulationSchema,
    handler: simulate,
  }),
];
