import { HDNodeWallet, JsonRpcProvider, type Provider } from "ethers";
import { DEV_MNEMONIC } from "../../deploy/parameters/accounts";

const ROOT = HDNodeWallet.fromPhrase(DEV_MNEMONIC, undefined, "m/44'/60'/0'/0");

/** Key of account `index` of a local node. */
export const accountOf = (index: number): HDNodeWallet => ROOT.deriveChild(index);

/** The first accounts of a local node. */
export const accountsOn = (provider: Provider, count: number): HDNodeWallet[] =>
  Array.from({ length: count }, (_, index) => accountOf(index).connect(provider));

/** A provider that neither caches nor batches. */
export const providerAt = (url: string, chainId: number | bigint = 31_337): JsonRpcProvider =>
  new JsonRpcProvider(url, chainId, { staticNetwork: true, batchMaxCount: 1, cacheTimeout: -1 });
