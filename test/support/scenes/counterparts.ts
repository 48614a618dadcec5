import { ContractFactory, type Signer } from "ethers";
import { interfaceOf } from "../../../deploy/contracts";
import { deployed } from "../../../sdk/chain/mined";
import type { QSCParamsStruct } from "../../../typechain-types/contracts/qsc/QSC";
import { REMOTE_CHAIN, REMOTE_GATEWAY, testArtifacts } from "./deployment";
import { actors, paramsOf } from "../contracts/qsc";
import { startInProcessNode, type InProcessNode } from "../endpoints/inProcessNode";
import { providerAt } from "../localAccounts";

/** The chain at the other end of a deployment's lane, with tokens but without a gateway. */
export interface CounterpartChain {
  readonly node: InProcessNode;
  /** Creates a QSC of COS's form, whose home is the test's chain. */
  create(changes?: Partial<QSCParamsStruct>, gateway?: string): Promise<string>;
  /** An account with coins there. */
  signer(): Promise<Signer>;
  stop(): Promise<void>;
}

export async function startCounterpartChain(homeChainId: bigint): Promise<CounterpartChain> {
  const node = await startInProcessNode({ chainId: Number(REMOTE_CHAIN) });
  const provider = providerAt(node.url, node.chainId);
  return {
    node,
    async create(changes = {}, gateway = REMOTE_GATEWAY) {
      const { abi, bytecode } = await testArtifacts("QSC");
      const factory = new ContractFactory(interfaceOf(abi), bytecode, await provider.getSigner(0));
      const form = { symbol: "COS", decimals: 18n, homeChainId, cap: 0n, holdings: [] };
      const token = await factory.deploy(paramsOf(await actors(), { ...form, ...changes }), gateway);
      await deployed(token);
      return token.getAddress();
    },
    signer: () => provider.getSigner(0),
    async stop() {
      provider.destroy();
      await node.stop();
    },
  };
}
