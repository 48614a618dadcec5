import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, randomBytes } from "ethers";
import { ethers } from "hardhat";
import { ContractAbi } from "../../../protocol/contractAbi";
import { ContractClient } from "../../../sdk/chain/contractClient";
import { sendCall } from "../../../sdk/chain/sendCall";
import {
  BAD_GATEWAY,
  refusing,
  startUnreliableEndpoint,
  type UnreliableEndpoint,
} from "../../support/endpoints/unreliableEndpoint";

const PAYEE = new ContractAbi<{
  functions: { pay: { args: readonly []; outputs: readonly [] } };
  events: Record<never, never>;
  errors: Record<never, never>;
}>(["function pay() payable"]);
const STOP = "0x00";

describe("The SDK's clients with an unreliable RPC endpoint", () => {
  let endpoint: UnreliableEndpoint;
  before(async () => {
    endpoint = await startUnreliableEndpoint();
  });
  after(() => endpoint.stop());

  for (const missed of [0, 1, 2, 3]) {
    it(`return the receipt and pay once if the request for it fails after ${missed} empty responses`, async () => {
      const wallet = await endpoint.newWallet();
      const to = hexlify(randomBytes(20));
      await setCode(to, STOP);
      const sends = [
        () => sendCall(wallet, { to, data: "0x", value: 5n, errors: { abis: [], catalogue: {} } }),
        () => new ContractClient(to, PAYEE, endpoint.provider).write(wallet, "pay", [], { value: 70n }),
      ];
      for (const send of sends) {
        endpoint.inject("eth_getTransactionReceipt", async () => null, missed);
        endpoint.inject("eth_getTransactionReceipt", refusing(BAD_GATEWAY));
        expect((await send()).status).to.equal(1);
      }
      expect(await ethers.provider.getBalance(to)).to.equal(75n);
    });
  }
});
