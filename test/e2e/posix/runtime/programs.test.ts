import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { findAnvil } from "../../../../devnet/nodes/findAnvil";
import { requireProgram, type Program } from "../../../../runtime/programs";
import { programFinding } from "../../../../services/supervisor/doctor/proxyFindings";
import { temporaryFolder } from "../../../support/temporaryFolder";

/** Returns an environment whose PATH has only a program that prints these texts. */
function withProgram(name: Program, version: string, help = ""): NodeJS.ProcessEnv {
  const folder = temporaryFolder("programs-");
  const script = `#!/bin/sh\nif [ "$1" = --help ]; then echo "${help}"; else echo "${version}"; fi\n`;
  writeFileSync(join(folder, name), script, { mode: 0o755 });
  return { PATH: folder };
}

describe("requireProgram", () => {
  it("recognizes a build of lego without a version by its options", () => {
    const version = "lego version dev linux/amd64";
    expect(requireProgram("lego", withProgram("lego", version, "--http.port value"))).to.equal("4");
    const newer = withProgram("lego", version, "run accounts certificates migrate");
    expect(() => requireProgram("lego", newer)).to.throw("lego 4 is required");
  });

  it("fails doctor's check for an unsupported program, and only warns about a missing one", () => {
    const lego = withProgram("lego", "lego version v5.10.3+dev-release linux/amd64");
    const haproxy = withProgram("haproxy", "HA-Proxy version 2.2.9-2+deb11u6 2023/12/23");
    expect(programFinding("lego", lego)).to.include({ ok: false });
    expect(programFinding("haproxy", haproxy).detail).to.contain("2.2.9").and.to.contain("2.6 or later");
    expect(programFinding("lego", haproxy)).to.include({ ok: true, isWarning: true });
  });

  it("lets findAnvil use the anvil on the PATH only if it is new enough", () => {
    const packages = temporaryFolder("packages-");
    expect(findAnvil([packages], withProgram("anvil", "anvil Version: 1.7.1"))).to.equal("anvil");
    const old = withProgram("anvil", "anvil 0.2.0 (f625d0f 2024-04-02)");
    expect(() => findAnvil([packages], old)).to.throw("1.7 or later");
  });
});
