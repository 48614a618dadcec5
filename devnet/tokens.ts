import { ContractFactory, ZeroAddress, parseEther } from "ethers";
import { connect, type ArtifactSource, type ContractTypes } from "../deploy/contracts";
import { deployed, mined } from "../sdk/chain/mined";
import { sendAndConfirm } from "../sdk/chain/sendAndConfirm";
import { ACCOUNTS, type LocalChain, type LocalChains } from "./network";
import { NodeSigner } from "./nodes/nodeSigner";

/** A bridgeable token (QSC) on the home chain and its linked counterpart on the remote chain. */
export interface LinkedToken {
  readonly symbol: string;
  readonly home: ContractTypes["QSC"];
  readonly remote: ContractTypes["QSC"];
}

/** The COS token, its lockbox on the home chain, and its counterpart on the remote chain. */
export interface LockedToken {
  readonly home: ContractTypes["COSToken"];
  readonly lockbox: ContractTypes["Lockbox"];
  readonly remote: ContractTypes["QSC"];
}

/** The tokens of `npm start`. */
export interface LocalTokens {
  /** A token that the demo traffic bridges between the chains. */
  readonly gold: LinkedToken;
  /** A token whose remote counterpart is paused, so that its bridge transfers fail and are reclaimed. */
  readonly frost: LinkedToken;
  readonly cos: LockedToken;
}

const YEAR_SECONDS = 31_536_000;
// No delay: links and role changes take effect at once.
const ADMIN_DELAY_SECONDS = 0;
/** The daily limit on inbound bridge transfers for each chain. It equals the entire supply of a demo token. */
const INBOUND = { capacity: parseEther("1000000"), window: 86_400 } as const;

/**
 * Creates a bridgeable token on both chains and links the two contracts. It certifies the issuer on each chain first,
 * and gives the entire supply to alice on the home chain.
 */
export async function createLinkedToken(network: LocalChains, symbol: string, name: string): Promise<LinkedToken> {
  const { home, remote } = network;
  const [atHome, atRemote] = (await Promise.all(
    [home, remote].map((chain) => createToken(chain, BigInt(home.node.chainId), symbol, name, network.artifacts)),
  )) as [ContractTypes["QSC"], ContractTypes["QSC"]];
  const [linkHome, linkRemote] = await Promise.all([
    atHome.link(remote.node.chainId, await atRemote.getAddress(), INBOUND),
    atRemote.link(home.node.chainId, await atHome.getAddress(), INBOUND),
  ]);
  await Promise.all([mined(linkHome), mined(linkRemote)]);
  return { symbol, home: atHome, remote: atRemote };
}

export async function createLocalTokens(chains: LocalChains): Promise<LocalTokens> {
  const gold = await createLinkedToken(chains, "GOLD", "Game Gold");
  const frost = await createLinkedToken(chains, "FROST", "Frozen Gold");
  await mined(frost.remote.pause());
  return { gold, frost, cos: await lockCos(chains) };
}

async function lockCos({ home, remote, artifacts }: LocalChains): Promise<LockedToken> {
  const { token, gateway } = home.deployment;
  if (token === undefined) {
    throw new Error("cannot set up bridging for COS, because the COS token is not deployed on the home chain");
  }
  // Use WCOS, so that the symbol COS stays available to readers of docs/guides/deploy/bridge-token.md.
  const counterpart = await createToken(remote, BigInt(home.node.chainId), "WCOS", "Locked COS", artifacts);
  const issuer = home.account(ACCOUNTS.issuer);
  const roles = { admin: issuer, adminDelay: ADMIN_DELAY_SECONDS, pauser: issuer, linker: issuer };
  const links = [{ chainId: remote.node.chainId, counterpart, inbound: INBOUND }];
  const { abi, bytecode } = await artifacts("Lockbox");
  const created = await new ContractFactory(abi, bytecode, issuer).deploy(token.cos, gateway, roles, links);
  await Promise.all([deployed(created), mined(counterpart.link(home.node.chainId, created, INBOUND))]);
  return {
    home: token.cos,
    lockbox: await connect("Lockbox", await created.getAddress(), issuer, artifacts),
    remote: counterpart,
  };
}

async function createToken(
  chain: LocalChain,
  homeChainId: bigint,
  symbol: string,
  name: string,
  artifacts: ArtifactSource,
): Promise<ContractTypes["QSC"]> {
  const issuer = chain.account(ACCOUNTS.issuer);
  const issuerAddress = await issuer.getAddress();
  const factory = chain.deployment.qscFactory;
  const isHome = BigInt(chain.node.chainId) === homeChainId;
  const now = (await chain.provider.getBlock("latest"))?.timestamp ?? 0;
  const multisig = chain.account(ACCOUNTS.multisig);
  const subject = `0x${"00".repeat(32)}`;
  const certified = await factory.connect(multisig).certify(issuerAddress, now + YEAR_SECONDS, subject);
  await mined(certified);

  const { bytecode } = await artifacts("QSC");
  const creation = await factory.createQSC.populateTransaction(
    {
      name,
      symbol,
      decimals: 18,
      homeChainId,
      cap: 0n,
      roles: {
        admin: issuerAddress,
        adminDelay: ADMIN_DELAY_SECONDS,
        freezer: issuerAddress,
        pauser: issuerAddress,
        banker: isHome ? issuerAddress : ZeroAddress,
        linker: issuerAddress,
      },
      holdings: isHome
        ? [{ account: await chain.account(ACCOUNTS.alice).getAddress(), amount: parseEther("1000000") }]
        : [],
    },
    bytecode,
  );
  await sendAndConfirm(new NodeSigner(issuer, chain.node), creation);
  return connect("QSC", await factory.tokenOf(symbol), issuer, artifacts);
}
