import { TypedDataEncoder, VoidSigner, type Provider, type TypedDataDomain, type TypedDataField } from "ethers";
import type { DryRun } from "./dryRun";

/** Stands in for an account in a dry run. It has no key, and a request for a signature ends the dry run. */
export class PreviewSigner extends VoidSigner {
  constructor(
    address: string,
    provider: Provider | null,
    private readonly dryRun: DryRun,
  ) {
    super(address, provider);
  }

  override connect(provider: Provider | null): PreviewSigner {
    return new PreviewSigner(this.address, provider, this.dryRun);
  }

  override async signMessage(): Promise<never> {
    return this.stopAt("a message");
  }

  override async signTypedData(_domain: TypedDataDomain, types: Record<string, TypedDataField[]>): Promise<never> {
    return this.stopAt(`the ${TypedDataEncoder.getPrimaryType(types)} message`);
  }

  private stopAt(signed: string): never {
    this.dryRun.addAction(`sign ${signed} as ${this.address}`);
    return this.dryRun.stop();
  }
}
