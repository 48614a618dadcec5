import { expect } from "chai";
import { stringify } from "yaml";
import { endpointTrust } from "../../../relayer/app/endpointTrust";
import { parseConfig } from "../../../relayer/app/loadConfig";
import { writeDeploymentFile } from "../../support/deploymentFile";

const ENDPOINTS = ["one", "two"].map((operator) => ({ url: `https://rpc.${operator}.net`, operator }));

function trustOf({ chainId = 9_700, ...chain }: Readonly<Record<string, unknown>>): string | undefined {
  const chains = [
    { name: "first", deployment: writeDeploymentFile(chainId as number), rpcUrls: ENDPOINTS, ...chain },
    { name: "second", deployment: writeDeploymentFile(31_337), rpcUrls: ["http://127.0.0.1:8545"] },
  ];
  const config = parseConfig(stringify({ operator: "one", chains, lanes: [["first", "second"]] }), "/");
  return endpointTrust(config.chains[0]!);
}

describe("endpointTrust", () => {
  it("describes the trusted RPC providers and how many must agree, or the operator's own nodes", () => {
    expect(trustOf({})).to.equal("RPC providers, of which 2 must agree (one, two)");
    const own = [{ ...ENDPOINTS[0], own: true }];
    expect(trustOf({ rpcUrls: own })).to.equal("only your own nodes (one)");
  });

  it("returns undefined for a chain whose finality votes are verified, and for a local chain", () => {
    const votes = { trustedBlock: `0x${"cc".repeat(32)}` };
    for (const chain of [{ votes }, { chainId: 56 }, { chainId: 97, votes }, { chainId: 31_338 }]) {
      expect(trustOf(chain), JSON.stringify(chain)).to.equal(undefined);
    }
  });
});
