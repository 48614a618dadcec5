/** Tests that compute and have no deadline, so that they may get little of the processor for a while. */
const CONTRACTS = /^(crosschain|deploy|game|protocol|qsc|rollup|staking|token|validators)\//;
/** Their exceptions, which run relayers against a chain's real time. */
const TIMED = /^rollup\/(adversary|endToEnd)\//;
/** Tests that last longest. If one began last, all workers would wait for it. */
const LONGEST = [
  "validators/ValidatorRegistryModel",
  "docs/deployer",
  "rollup/endToEnd/killedSequencer",
  "tasks/liveDeployment",
  "tasks/commandLine",
  "web/proof",
].map((name) => `${name}.test.ts`);

/**
 * Divides the tests that Hardhat runs into the stages of `npm test`, each in the order of its start.
 * @param files Paths below `test/`.
 */
export function stagesOf(files: readonly string[]): Record<"contracts" | "others", readonly string[]> {
  const tests = files
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => file.endsWith(".test.ts") && !file.startsWith("browser/"))
    .sort();
  const ordered = [
    ...LONGEST.filter((file) => tests.includes(file)),
    ...tests.filter((file) => !LONGEST.includes(file)),
  ];
  const isOfContracts = (file: string): boolean => CONTRACTS.test(file) && !TIMED.test(file);
  return { contracts: ordered.filter(isOfContracts), others: ordered.filter((file) => !isOfContracts(file)) };
}
