import type { Files, World } from "../../typechain-types";
import type { Application } from "../application";
import { typechain, type ContractTable } from "../contractTable";
import { CORE_CONTRACTS } from "../coreContracts";
import { finding } from "../finding";
import { wholeTokens, type EnvironmentReader } from "../parameters/environment";
import { COS } from "../parameters/token";

/** The price of land and the fee for filing a complaint. Both are in wei of COS, and cannot be changed later. */
export interface WorldParameters {
  readonly landPrice: bigint;
  readonly complaintFee: bigint;
}

export const ARBITER_ROLE = 13n;

/** The default land price and complaint fee. */
const DEFAULTS: WorldParameters = { landPrice: 100n * COS, complaintFee: 100n * COS };

/** The land's metadata. It can never change, so it must not depend on a server. */
const LAND_URI = `data:application/json,${encodeURIComponent(JSON.stringify({ name: "Land" }))}`;

function readWorld(read: EnvironmentReader): WorldParameters {
  const amount = (key: string, usual: bigint): bigint => {
    const whole = read.integer(key, usual / COS, wholeTokens("COS"));
    if (whole === 0n) read.report(key, "must be at least 1 COS, to discourage spam.");
    return whole * COS;
  };
  return {
    landPrice: amount("LAND_PRICE", DEFAULTS.landPrice),
    complaintFee: amount("COMPLAINT_FEE", DEFAULTS.complaintFee),
  };
}

const CONTRACTS = {
  // The constructor registers a game under the next free ID. Read that ID from `World.GAME`.
  World: {
    source: "contracts/apps/world/World.sol",
    type: typechain<World>(),
    property: "world",
    args: ({ COSToken, Marketplace }, { landPrice }) => [COSToken, Marketplace, landPrice, LAND_URI],
  },
  Files: {
    source: "contracts/apps/world/Files.sol",
    type: typechain<Files>(),
    property: "files",
    args: ({ AccessManager, COSToken, COSStaking, RevenueSplitter }, { complaintFee }) => [
      AccessManager,
      COSToken,
      COSStaking,
      RevenueSplitter,
      complaintFee,
    ],
  },
} as const satisfies ContractTable<WorldParameters>;

/** Land, files and complaints. */
export const WORLD_APP = {
  name: "world",
  keys: ["LAND_PRICE", "COMPLAINT_FEE"],
  read: readWorld,
  local: DEFAULTS,
  contracts: CONTRACTS,
  roles: [
    // This role needs no delay, because the contract itself waits seven days for responses.
    {
      id: ARBITER_ROLE,
      name: "ARBITER",
      purpose: "rules on complaints about files, parcels and creations",
      functions: { Files: ["rule"] },
    },
  ],
  async verify({ addresses, connect }, { landPrice, complaintFee }) {
    const world = await connect(CONTRACTS.World);
    const files = await connect(CONTRACTS.Files);
    const registry = await connect(CORE_CONTRACTS.GameRegistry);
    const { developer } = await registry.gameOf(await world.GAME());
    return [
      finding("World COS", addresses.COSToken, await world.COS()),
      finding("World MARKET", addresses.Marketplace, await world.MARKET()),
      finding("World LAND_PRICE", landPrice, await world.LAND_PRICE()),
      finding("World game's developer", addresses.World, developer),
      finding("Files authority", addresses.AccessManager, await files.authority()),
      finding("Files COS", addresses.COSToken, await files.COS()),
      finding("Files STAKING", addresses.COSStaking, await files.STAKING()),
      finding("Files SPLITTER", addresses.RevenueSplitter, await files.SPLITTER()),
      finding("Files COMPLAINT_FEE", complaintFee, await files.COMPLAINT_FEE()),
    ];
  },
} as const satisfies Application<WorldParameters>;
