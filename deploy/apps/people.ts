import type { Names, SavingsModule } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { finding } from "../finding";
import type { EnvironmentReader } from "../parameters/environment";
import { COS } from "../parameters/token";

export interface PeopleParameters {
  /** The prices of names with three, four, and five or more characters, in wei of COS. They cannot be changed later. */
  readonly namePrices: readonly bigint[];
}

/** The default name prices. */
const DEFAULTS: PeopleParameters = { namePrices: [5_000n * COS, 1_000n * COS, 50n * COS] };
const KEY = "NAME_PRICES";

function readPeople(read: EnvironmentReader): PeopleParameters {
  const given = read.integers(KEY, "three", "four", "more");
  const namePrices = given === undefined ? DEFAULTS.namePrices : Object.values(given).map((whole) => whole * COS);
  if (namePrices.includes(0n)) read.report(KEY, "each price must be at least 1 COS.");
  return { namePrices };
}

const CONTRACTS = {
  Names: {
    source: "contracts/apps/people/Names.sol",
    type: typechain<Names>(),
    property: "names",
    args: ({ COSToken, EcosystemVault }, { namePrices }) => [COSToken, EcosystemVault, namePrices],
  },
  SavingsModule: {
    source: "contracts/apps/people/SavingsModule.sol",
    type: typechain<SavingsModule>(),
    args: () => [],
  },
} as const satisfies ContractTable<PeopleParameters>;

/** Names and savings accounts. */
export const PEOPLE_APP = {
  name: "people",
  keys: [KEY],
  read: readPeople,
  local: DEFAULTS,
  contracts: CONTRACTS,
  async verify({ addresses, connect }, { namePrices }) {
    const names = await connect(CONTRACTS.Names);
    const prices = await Promise.all(["abc", "abcd", "abcde"].map((label) => names.priceOf(label)));
    return [
      finding("Names COS", addresses.COSToken, await names.COS()),
      finding("Names VAULT", addresses.EcosystemVault, await names.VAULT()),
      finding("Names prices", namePrices, prices),
    ];
  },
} as const satisfies Application<PeopleParameters>;
