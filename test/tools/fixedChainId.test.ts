import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { expect } from "chai";
import { Transaction, Wallet, ZeroAddress, keccak256, type Signer } from "ethers";
import { config } from "hardhat";
import { HardhatContext } from "hardhat/internal/context";
import { createProvider } from "hardhat/internal/core/providers/construction";
import type { HttpNetworkConfig } from "hardhat/types";
import { signOrSend } from "../../sdk/chain/signOrSend";
import { listenForRpc } from "../support/endpoints/loopback";

describe("A network's provider", () => {
  const { address, privateKey } = Wallet.createRandom();
  const signers: Record<string, (provider: HardhatEthersProvider) => Promise<Signer>> = {
    "a keystore": async (provider) => new Wallet(privateKey, provider),
    DEPLOYER_KEY: (provider) => HardhatEthersSigner.create(provider, address),
  };

  for (const [source, signerOf] of Object.entries(signers)) {
    it(`signs with ${source} for the chain that was checked, even if the endpoint later reports another`, async () => {
      let chainId = "0x61";
      let broadcast = "";
      const server = await listenForRpc(async ({ method, params }) => {
        if (method === "eth_getBlockByNumber") return null;
        if (method !== "eth_sendRawTransaction") return chainId;
        broadcast = params[0] as string;
        return keccak256(broadcast);
      });
      try {
        const trial = { ...(config.networks.trial as HttpNetworkConfig), url: server.url, accounts: [privateKey] };
        const networks = { ...config.networks, trial };
        const { providerExtenders } = HardhatContext.getHardhatContext();
        const endpoint = await createProvider({ ...config, networks }, "trial", undefined, providerExtenders);
        const provider = new HardhatEthersProvider(endpoint, "trial");
        expect((await provider.getNetwork()).chainId).to.equal(97n);

        chainId = "0x38";
        const request = { to: ZeroAddress, value: 1n, nonce: 0, gasLimit: 21_000n, gasPrice: 1n, type: 0 };
        const signed = await signOrSend(await signerOf(provider), request);
        expect(Transaction.from("raw" in signed ? signed.raw : broadcast).chainId).to.equal(97n);
      } finally {
        await server.stop();
      }
    });
  }
});
