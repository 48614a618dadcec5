import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { MaxUint256 } from "ethers";
import { ethers, network } from "hardhat";
import type { Chain } from "../../../web/src/chain/chain";
import {
  checkBridgeTransfer,
  bridgeToken,
  quote,
  type BridgeTransfer,
} from "../../../web/src/features/wallet/bridge/bridgeTransfer";
import { RpcError, type Rpc } from "../../../web/src/chain/rpc";
import type { Token } from "../../../web/src/chain/site";
import { momentText } from "../../../web/src/ui/text";
import type { ConnectedAccount } from "../../../web/src/chain/transact";
import { LIMITS, REMOTE_CHAIN, deployGateway, onRemote } from "../../support/contracts/crosschain";
import { lockboxRolesOf } from "../../support/contracts/lockbox";
import { UNLIMITED, actors, paramsOf, rolesOf } from "../../support/contracts/qsc";
import { codeOf } from "../../support/failures";

const WEI_PER_GAS = 1_000_000n;
/** The lane's maximum gas. It is low because the test chain needs a lot of memory to burn gas. */
const MAX_GAS = 1_000_000n;

const rpc: Rpc = (method, ...params) =>
  network.provider.send(method, [...params]).catch(({ message, data }: RpcError) => {
    throw new RpcError(message, data);
  });

/** A way back into a lockbox. Both ends share one gateway, and each takes the other for the remote chain. */
async function wayBack() {
  const { gateway } = await deployGateway();
  const of = await actors();
  const token = await ethers.deployContract("TaxingERC20Mock", [of.alice, 2n ** 100n]);
  const params = paramsOf(of, {
    roles: { ...rolesOf(of), adminDelay: 0n },
    cap: 0n,
    holdings: [{ account: of.alice, amount: 2n ** 100n }],
  });
  const qsc = await ethers.deployContract("QSC", [params, gateway]);
  const links = [{ chainId: REMOTE_CHAIN, counterpart: qsc, inbound: UNLIMITED }];
  const lockbox = await ethers.deployContract("Lockbox", [token, gateway, lockboxRolesOf(of), links]);
  await qsc.connect(of.linker).link(REMOTE_CHAIN, lockbox, UNLIMITED);
  await token.connect(of.alice).approve(lockbox, MaxUint256);
  await lockbox.connect(of.alice).qcpExchange(onRemote(of.alice.address), 1_000n);
  await gateway.setFees(REMOTE_CHAIN, { base: 0n, perGas: 1n, perByte: 0n });
  await gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxGas: MAX_GAS });

  const chain: Chain = {
    chainId: Number(REMOTE_CHAIN),
    name: "Home",
    nativeSymbol: "BNB",
    walletRpc: "",
    gateway: `${gateway.target}`,
    rpc,
  };
  const end = (address: unknown, exchange: unknown): Token => ({
    chain,
    symbol: "TAX",
    decimals: 0,
    address: `${address}`,
    exchange: `${exchange}`,
  });
  const route = { from: end(qsc.target, qsc.target), to: end(token.target, lockbox.target) };
  const transfer: BridgeTransfer = { ...route, ...(await quote(route)), receiver: of.bob.address, amount: 400n };
  return { token, transfer, lockbox: lockbox.connect(of.linker), sender: of.alice.address };
}

describe("Web app: bridge transfers", () => {
  it("quotes the gas that the token needs on the target chain, and fails with MORE_GAS instead of paying more than was shown", async () => {
    const { token, transfer, sender } = await loadFixture(wayBack);
    expect(await checkBridgeTransfer(sender, transfer)).to.deep.equal({
      gasLimit: 250_000n,
      fee: 250_000n * WEI_PER_GAS,
    });
    await token.setTransferGas(300_000n);
    const price = { gasLimit: 500_000n, fee: 500_000n * WEI_PER_GAS };
    expect(await checkBridgeTransfer(sender, transfer)).to.deep.equal(price);
    expect(await checkBridgeTransfer(sender, { ...transfer, ...price })).to.deep.equal(price);
    expect(await codeOf(bridgeToken({ address: sender } as ConnectedAccount, transfer))).to.equal("MORE_GAS");
  });

  it("shows the date from which a scheduled increase of the inbound limit will allow the transfer", async () => {
    const { transfer, lockbox, sender } = await loadFixture(wayBack);
    const words = () => checkBridgeTransfer(sender, transfer).catch(({ message }: Error) => message);
    await lockbox.setInboundLimit(REMOTE_CHAIN, { capacity: 0n, window: 1n });
    expect(await words()).not.to.match(/\d/);
    await lockbox.setInboundLimit(REMOTE_CHAIN, { capacity: 500n, window: 1n });
    const { from } = await lockbox.inboundLimit(REMOTE_CHAIN);
    expect(await words())
      .to.contain(momentText(from))
      .and.contain("500 TAX");
  });

  it("rejects a transfer if the token needs more than the lane's max gas, or if the amount exceeds 96 bits", async () => {
    const { token, transfer, sender } = await loadFixture(wayBack);
    await token.setTransferGas(MAX_GAS);
    expect(await codeOf(checkBridgeTransfer(sender, transfer))).to.equal("REVERTED");
    expect(await codeOf(checkBridgeTransfer(sender, { ...transfer, amount: 2n ** 96n }))).to.equal(
      "ExchangeAmountOutOfRange",
    );
  });
});
