import { expect } from "chai";
import { parseEther, parseUnits } from "ethers";
import { ethers } from "hardhat";
import { deploy } from "../../deploy/deployment";
import { liveParameters } from "../../deploy/parameters";
import { networkSettings } from "../../deploy/networkFile";
import { homeParameters, optionsFor, parts, startValidators } from "../support/scenes/deployment";

/** Ten times the least price of the testnet. */
const GAS_PRICE = parseUnits("1", "gwei");

describe("bscTestnet.yaml: testnet deployment cost", () => {
  it("lets a deployer, four validators and a sequencer start with 1 tBNB in total, including gas", async () => {
    const local = await homeParameters();
    const { sequencer } = await parts();
    const accounts = {
      MULTISIG: local.multisig,
      GUARDIAN: local.guardian,
      SECURITY_COUNCIL: local.council,
      GENESIS_OPERATORS: local.registry?.genesisOperators.join(),
      SEQUENCER: await sequencer.getAddress(),
      CONTRIBUTORS: local.multisig,
      ADVISORS: local.multisig,
      INVESTORS: local.multisig,
      COS_START: "1800000000",
    };
    const { registry, delegation, rollup } = liveParameters(
      "bscTestnet",
      97n,
      networkSettings("bscTestnet", accounts).settings,
    );
    const before = await ethers.provider.getBlockNumber();

    const deployment = await deploy(await optionsFor({ ...local, registry, delegation, rollup }));
    await startValidators(deployment);
    const contract = deployment.rollup!.rollup;
    await contract.connect(sequencer).payBond({ value: await contract.BOND() });

    let spent = 0n;
    for (let number = await ethers.provider.getBlockNumber(); number > before; number--) {
      const block = (await ethers.provider.getBlock(number))!;
      spent += block.gasUsed * GAS_PRICE;
      for (const hash of block.transactions) spent += (await ethers.provider.getTransaction(hash))!.value;
    }
    expect(await deployment.validatorRegistry?.latestEpoch()).to.equal(1n);
    expect(spent).to.be.at.most(parseEther("1"));
  });
});
