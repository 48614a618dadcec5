import { inspect } from "node:util";
import { expect } from "chai";
import hre from "hardhat";
import { HardhatContext } from "hardhat/internal/context";
import { createProvider } from "hardhat/internal/core/providers/construction";
import type { HttpNetworkConfig } from "hardhat/types";
import { connectTestnet } from "../../devnet/trial/testnet";
import { lostEndpoint, nodeErrorOf } from "../../sdk/chain/rpcErrors";
import { onOtherChain } from "../../tasks/otherChain";
import { openSession } from "../../tasks/session";
import { listen, listenForRpc, type Listening } from "../support/endpoints/loopback";

const KEY = "an-api-key-of-some-length";

/** Sends a request through the provider that Hardhat creates for a network with this URL. */
async function askAsTask(url: string): Promise<unknown> {
  const custom = { ...hre.config.networks.localhost, url } as HttpNetworkConfig;
  const config = { ...hre.config, networks: { ...hre.config.networks, custom } };
  const { providerExtenders } = HardhatContext.getHardhatContext();
  const provider = await createProvider(config, "custom", hre.artifacts, providerExtenders);
  return provider.send("eth_blockNumber", []);
}

const CLIENTS: Readonly<Record<string, (url: string) => Promise<unknown>>> = {
  "a task's own network": askAsTask,
  "another chain that a task reads": async (url) => {
    const session = await openSession(hre, { quiet: true });
    return onOtherChain(session, { key: "chain", named: url, chainId: 97n }, (provider) => provider.getBlockNumber());
  },
  "a trial": async (url) => {
    const provider = await connectTestnet([url], new AbortController().signal);
    return provider.getBlockNumber();
  },
};

describe("Errors of an RPC endpoint that repeats its API key", () => {
  let endpoint: Listening;
  afterEach(() => endpoint.stop());

  for (const [name, ask] of Object.entries(CLIENTS)) {
    it(`keep their code and reason, but not the key, for ${name}`, async () => {
      endpoint = await listenForRpc(async ({ method }) => {
        if (method === "eth_chainId") return "0x61";
        throw Object.assign(new Error(`the key ${KEY} has expired`), { code: -32_001 });
      });
      const error = await ask(`${endpoint.url}/v1/${KEY}`).catch((cause: unknown) => cause);
      expect(nodeErrorOf(error)).to.deep.equal({ code: -32_001, message: "the key … has expired" });
      expect(inspect(error, { depth: null })).to.not.contain(KEY);
    });
  }

  it("count as a lost connection, without the key, if a task gets an error page", async () => {
    endpoint = await listen((request, response) => response.writeHead(404).end(`Cannot POST ${request.url}`));
    const error = await askAsTask(`${endpoint.url}/v1/${KEY}`).catch((cause: unknown) => cause);
    expect(lostEndpoint(error)).to.contain("Cannot POST");
    expect(inspect(error, { depth: null })).to.not.contain(KEY);
  });
});
