import { expect } from "chai";
import { pollingOf } from "../../../relayer/app/polling";
import type { ChainConfig, RelayerConfig } from "../../../relayer/config/config";
import { ManualClock } from "../../support/manualClock";
import { twoChains } from "./twoChains";

const NO_ROLES = {
  attestor: false,
  deliverer: false,
  watchtower: false,
  certifier: false,
  challenger: false,
  sequencer: false,
};

function pollsInTurn(roles: Partial<RelayerConfig["roles"]>): boolean {
  const config = { ...twoChains(() => ({})), roles: { ...NO_ROLES, ...roles } };
  const deps = { peers: { turn: 0 }, clock: new ManualClock() };
  return pollingOf(config, config.chains[0] as ChainConfig, deps).turn !== undefined;
}

describe("A process's pace of polling", () => {
  it("is that of its turn among its peers for a validator", () => {
    expect(pollsInTurn({ attestor: true, deliverer: true, certifier: true, challenger: true })).to.equal(true);
  });

  it("is the full one for the sponsor, whose only role is the challenger's", () => {
    expect(pollsInTurn({ challenger: true })).to.equal(false);
  });
});
