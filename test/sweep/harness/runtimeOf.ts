import { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { HardhatEthersSigner } from "@nomicfoundation/hardhat-ethers/signers";
import { SigningKey, Wallet } from "ethers";
import hre from "hardhat";
import { HardhatError } from "hardhat/internal/core/errors";
import { ERRORS } from "hardhat/internal/core/errors-list";
import { BackwardsCompatibilityProviderAdapter } from "hardhat/internal/core/providers/backwards-compatibility";
import { Environment } from "hardhat/internal/core/runtime-environment";
import { ProviderWrapper } from "hardhat/plugins";
import type { HardhatRuntimeEnvironment, RequestArguments } from "hardhat/types";
import { accountOf } from "../../support/localAccounts";
import type { Program, Request } from "./program";

/** Who signs: a `key` in the command, as on a live network, or the `node`, which reveals a hash only in its response. */
export type Signing = "key" | "node";

/** Keeps its public key. Deriving those of all accounts for each run would take longer than the run itself. */
class CachingKey extends SigningKey {
  private readonly cachedPublicKey = SigningKey.computePublicKey(this.privateKey);

  override get publicKey(): string {
    return this.cachedPublicKey;
  }
}

const ACCOUNTS = Array.from({ length: 20 }, (_, index) => {
  const { address, privateKey } = accountOf(index);
  return { address, signingKey: new CachingKey(privateKey) };
});

/** Describes a JSON-RPC request. */
export function rpcRequest(method: string): Request {
  if (/^eth_send(Raw)?Transaction$/.test(method)) return { name: method, kind: "broadcast" };
  return { name: method, kind: /^(evm|hardhat)_(?!metadata|get)/.test(method) ? "write" : "read" };
}

class ProgramProvider extends ProviderWrapper {
  constructor(private readonly program: Program) {
    super(hre.network.provider);
  }

  request(args: RequestArguments): Promise<unknown> {
    const response = "503 Service Unavailable";
    const isSimulation = args.method === "eth_call" || args.method === "eth_estimateGas";
    const request = { ...rpcRequest(args.method), ...(isSimulation && { simulation: JSON.stringify(args) }) };
    return this.program.request(request, {
      act: () => this._wrappedProvider.request(args),
      fail: () => Promise.reject(new HardhatError(ERRORS.NETWORK.INVALID_JSON_RESPONSE, { response })),
    });
  }
}

/** Returns a new Hardhat runtime on the tests' chain, whose requests all pass through the program. */
export function runtimeOf(program: Program, signing: Signing = "key"): HardhatRuntimeEnvironment {
  const connection = new BackwardsCompatibilityProviderAdapter(new ProgramProvider(program));
  const provider = new HardhatEthersProvider(connection, hre.network.name);
  const getSigners = async (): Promise<readonly unknown[]> =>
    signing === "key"
      ? ACCOUNTS.map(({ signingKey }) => new Wallet(signingKey, provider))
      : Promise.all(ACCOUNTS.map(({ address }) => HardhatEthersSigner.create(provider, address)));
  const runtime = new Environment(hre.config, hre.hardhatArguments, hre.tasks, hre.scopes, [], hre.userConfig);
  return Object.assign(runtime, {
    ...hre,
    run: runtime.run,
    network: { ...hre.network, provider: connection },
    ethers: { ...hre.ethers, provider, getSigners } as HardhatRuntimeEnvironment["ethers"],
    // A task that is killed would never restore the global variables.
    injectToGlobal: () => () => undefined,
  });
}
