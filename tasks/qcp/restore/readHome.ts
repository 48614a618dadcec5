import { ZeroAddress, type Provider } from "ethers";
import { connect } from "../../../deploy/contracts";
import type { Rotation } from "../../../protocol/crosschain/header";
import { networkOf, onOtherChain } from "../../otherChain";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";
import { STATUS } from "../../validator/registry";

/** What the validator registry knows about a signing key. */
export interface KeyOwner {
  readonly operator: string;
  readonly isSlashed: boolean;
  /** True if the validator has been closed, or has replaced this key. */
  readonly isRetired: boolean;
}

export interface Home {
  /** The published epochs that have not expired, newest first. */
  readonly epochs: readonly Rotation[];
  /** The owners of those epochs' keys, and of the elected keys. */
  readonly owners: ReadonlyMap<string, KeyOwner>;
}

export interface HomeQuery {
  readonly chainId: bigint;
  /** A configured network's name or an RPC URL. */
  readonly rpc: string | undefined;
  /** The gateway to which this chain's lane leads. */
  readonly gateway: string;
  readonly elected: readonly string[];
  readonly now: bigint;
}

/** Reads the published epochs from the registry behind the lane, so that no address has to be typed or trusted. */
export function readHome(session: Session, query: HomeQuery): Promise<Home> {
  const { chainId } = query;
  const named = query.rpc ?? networkOf(session, chainId);
  if (named === undefined) {
    throw new TaskError(`No configured network has chain ID ${chainId}. Pass an RPC URL as --home-rpc.`);
  }
  return onOtherChain(session, { key: "home-rpc", named, chainId }, async (provider) => {
    const registry = await openHomeRegistry(session, provider, query);
    const epochs: Rotation[] = [];
    for (let epoch = await registry.latestEpoch(); epoch > 0n; epoch--) {
      const { validUntil, signers } = await registry.epochRecord(epoch);
      if (validUntil <= query.now) break;
      epochs.push({ epoch, validUntil, signers: [...signers] });
    }
    const owners = new Map<string, KeyOwner>();
    for (const key of new Set([...query.elected, ...epochs.flatMap(({ signers }) => signers)])) {
      const { operator } = await registry.keyOf(key);
      const { status, signer } = await registry.operatorOf(operator);
      const isRetired = status === STATUS.closed || signer !== key;
      owners.set(key, { operator, isSlashed: status === STATUS.slashed, isRetired });
    }
    return { epochs, owners };
  });
}

async function openHomeRegistry({ artifacts }: Session, provider: Provider, { chainId, gateway }: HomeQuery) {
  const hasCode = (await provider.getCode(gateway)) !== "0x";
  const homeGateway = await connect("Gateway", gateway, provider, artifacts);
  const address = hasCode ? await homeGateway.registry() : ZeroAddress;
  if (address === ZeroAddress) {
    throw new TaskError(
      `--home ${chainId}: the lane leads to ${gateway}, which is not a gateway with a validator registry. Pass the ` +
        "ID of the validators' home chain.",
    );
  }
  return connect("ValidatorRegistry", address, provider, artifacts);
}
