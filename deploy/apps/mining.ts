import type { ConsumptionMining } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { finding } from "../finding";
import type { EnvironmentReader } from "../parameters/environment";

export interface MiningParameters {
  /** The commission on a payment that earns rewards, in basis points. It cannot be changed later. */
  readonly commissionBps: bigint;
}

/** The default commission, 1%. */
const DEFAULTS: MiningParameters = { commissionBps: 100n };
const KEY = "MINING_COMMISSION_BPS";

function readMining(read: EnvironmentReader): MiningParameters {
  const commissionBps = read.integer(KEY, DEFAULTS.commissionBps);
  if (commissionBps === 0n || commissionBps > 1_000n) {
    read.report(KEY, `must be from 1 to 1000 basis points, but is ${commissionBps}.`);
  }
  return { commissionBps };
}

const CONTRACTS = {
  ConsumptionMining: {
    source: "contracts/apps/mining/ConsumptionMining.sol",
    type: typechain<ConsumptionMining>(),
    property: "mining",
    args: ({ COSToken }, { commissionBps }) => [COSToken, commissionBps],
  },
} as const satisfies ContractTable<MiningParameters>;

/** Bills and payment rewards. */
export const MINING_APP = {
  name: "mining",
  keys: [KEY],
  read: readMining,
  local: DEFAULTS,
  contracts: CONTRACTS,
  async verify({ addresses, connect }, { commissionBps }) {
    const mining = await connect(CONTRACTS.ConsumptionMining);
    return [
      finding("ConsumptionMining token", addresses.COSToken, await mining.COS()),
      finding("ConsumptionMining commission", commissionBps, await mining.COMMISSION_BPS()),
    ];
  },
} as const satisfies Application<MiningParameters>;
