import { expect } from "chai";
import { Network, type Provider } from "ethers";
import hre, { ethers } from "hardhat";
import { openSession, type Session } from "../../../tasks/session";
import { namedWallet } from "../../support/namedWallet";
import { errorMessageOf } from "../support";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";

const OWN = namedWallet("an owner with a secret key");

/** Opens a session on a chain whose accounts are `OWN` and then the development accounts. */
function open(chainId: bigint, from: string): Promise<Session> {
  const getNetwork = async () => new Network("custom", chainId);
  const provider: Provider = Object.assign(Object.create(ethers.provider), { getNetwork });
  const getSigners = async () => [OWN, ...(await ethers.getSigners())];
  const environment = Object.create(hre, { ethers: { value: { provider, getSigners } } });
  return openSession(environment, { quiet: true, from });
}

describe("Hardhat tasks: development accounts", () => {
  const saved = process.env;
  let wallet: InProcessEndpoint;
  before(async () => {
    wallet = await startInProcessEndpoint((method, result) => {
      if (method === "eth_chainId") return "0x61";
      return method === "eth_accounts" ? [OWN.address, ...(result as string[])] : result;
    });
    process.env = { XDG_STATE_HOME: saved.XDG_STATE_HOME, SIGNER_RPC: wallet.url };
  });
  after(async () => {
    process.env = saved;
    await wallet.stop();
  });

  it("rejects one as the sender on a live network, whether --from is its index or its address", async () => {
    const { address } = await ethers.provider.getSigner(19);
    for (const from of ["20", address]) {
      const session = await open(97n, from);
      expect(await errorMessageOf(session.signer())).to.contain(`${address} is a development account`);
      expect(await errorMessageOf(session.signerAtHand())).to.contain(`${address} is a development account`);
    }
  });

  it("accepts another account of the same wallet on a live network, and a development account on a local one", async () => {
    const live = await open(97n, "0");
    expect((await live.signer()).address).to.equal(OWN.address);
    const local = await open(31_337n, "1");
    expect((await local.signer()).address).to.equal((await ethers.provider.getSigner(0)).address);
  });
});
