import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { Contract, ContractFactory, type InterfaceAbi } from "ethers";
import { ACCOUNTS, type LocalChain } from "../../devnet/network";
import { deployed } from "../../sdk/chain/mined";

const MOCKS = resolve(__dirname, "../../artifacts/contracts/mocks");

/** Deploys a mock contract, connected to the chain's provider. */
export async function deployMock(chain: LocalChain, name: string): Promise<Contract> {
  const { abi, bytecode } = JSON.parse(readFileSync(`${MOCKS}/${name}.sol/${name}.json`, "utf8")) as {
    readonly abi: InterfaceAbi;
    readonly bytecode: string;
  };
  const made = await new ContractFactory(abi, bytecode, chain.account(ACCOUNTS.issuer)).deploy();
  await deployed(made);
  return new Contract(await made.getAddress(), abi, chain.provider);
}
