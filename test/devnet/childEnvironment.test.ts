import { expect } from "chai";
import { childEnvironment } from "../../devnet/childEnvironment";

const SECRETS = [
  "DEPLOYER_KEY",
  "GUARDIAN_KEY",
  "STUDIO_KEY",
  "KEYSTORE",
  "KEYSTORE_PASSWORD_FILE",
  "SIGNER_RPC",
  "SIGNER_TLS_KEY_FILE",
  "BSC_TESTNET_RPC",
  "ETHERSCAN_API_KEY",
  "RELAYER_SIGNER_PASSWORD_FILE",
  "DATABASE_URL",
  "SEQUENCER_DATABASE_URL",
];

describe("childEnvironment", () => {
  const secrets = Object.fromEntries(SECRETS.map((name) => [name, "secret"]));

  it("removes keys, passwords, RPC URLs and database URLs, and keeps the other variables", () => {
    const others = { PATH: "/bin", NODE_EXTRA_CA_CERTS: "ca.pem", https_proxy: "http://proxy.example" };
    expect(childEnvironment({}, { ...secrets, ...others })).to.deep.equal(others);
  });

  it("passes on a secret that the caller gives to the child", () => {
    expect(childEnvironment({ DATABASE_URL: "own" }, secrets)).to.deep.equal({ DATABASE_URL: "own" });
  });
});
