import type { Distributions } from "../../typechain-types";
import type { Application, NoParameters } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { finding } from "../finding";

const CONTRACTS = {
  Distributions: {
    source: "contracts/apps/distribution/Distributions.sol",
    type: typechain<Distributions>(),
    property: "distributions",
    args: ({ QSCFactory }) => [QSCFactory],
  },
} as const satisfies ContractTable<NoParameters>;

/** Token distributions: a fixed supply that is divided among beneficiaries with vesting schedules. */
export const DISTRIBUTION_APP = {
  name: "distribution",
  supportsRemoteChains: true,
  keys: [],
  read: (): NoParameters => ({}),
  contracts: CONTRACTS,
  async verify({ addresses, connect }) {
    const distributions = await connect(CONTRACTS.Distributions);
    return [finding("Distributions FACTORY", addresses.QSCFactory, await distributions.FACTORY())];
  },
} as const satisfies Application<NoParameters>;
