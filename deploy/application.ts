import type { EventFields, EventName, FunctionName } from "../protocol/contractAbi";
import type { DeployedAbis } from "../protocol/deployedAbis";
import type { Addresses, ContractTable, ContractType } from "./contractTable";
import type { Finding } from "./finding";
import type { EnvironmentReader } from "./parameters/environment";

/** The parameters of an application that has no settings. */
export type NoParameters = Readonly<Record<string, never>>;

/** The parameters of an application that uses a third-party contract. */
export interface ExternalParameters {
  readonly address: string;
}

/** Restricted functions, by contract name. */
export type RestrictedFunctions = {
  readonly [Name in keyof DeployedAbis]?: readonly FunctionName<DeployedAbis[Name]>[];
};

/** A role that an application adds. The multisig holds it without a delay. */
export interface ApplicationRole {
  readonly id: bigint;
  readonly name: string;
  readonly purpose: string;
  readonly functions: RestrictedFunctions;
}

/** A third-party contract that an application uses instead of deploying its own. */
export interface ExternalContract {
  /** Its name in the deployment file. */
  readonly name: string;
  /** The setting that gives its address. */
  readonly key: string;
  /** What kind of contract it is, for error messages. */
  readonly description: string;
  /** Returns the calldata of views that must each return a contract's address. This detects a mistaken address. */
  views(): readonly string[];
}

/** By contract and event, the values that `verify:state` expects after an admin transaction emitted that event. */
export type ExpectedStateByEvent<Context = unknown> = {
  readonly [Name in keyof DeployedAbis]?: {
    readonly [Event in EventName<DeployedAbis[Name]>]?: (
      args: Readonly<Record<keyof EventFields<DeployedAbis[Name], Event>, unknown>>,
      context: Context,
    ) => Readonly<Record<string, unknown>>;
  };
};

/** A deployed chain, as an application's checks see it. */
export interface DeployedChain {
  readonly addresses: Addresses;
  /** Connects to the deployed contract that a row of the contract table declares. */
  connect<Contract>(row: { readonly type: ContractType<Contract> }): Promise<Contract>;
}

/** Everything that a deployment needs to know about an optional application. */
export interface Application<Parameters = object> {
  /**
   * The application's name. It is used in the `APPS` setting, and for the application's folder in every layer of the
   * repository.
   */
  readonly name: string;
  /** True if the application also works without the home chain's contracts. */
  readonly supportsRemoteChains?: boolean;
  /** The names of the environment variables that `read` uses. */
  readonly keys: readonly string[];
  /** Returns the setting that has no default, if there is one. `APPS=all` skips the application while it is unset. */
  requiredKey?(isHome: boolean): string | undefined;
  /** Reads the parameters from the settings. Passes each invalid value to `read.report`, and continues. */
  read(read: EnvironmentReader, isHome: boolean): Parameters;
  /** Fixed parameters for a local chain, which replace the settings. */
  readonly local?: Parameters;
  readonly contracts: ContractTable<Parameters>;
  /** If this is set, the application's parameters are `ExternalParameters`. */
  readonly external?: ExternalContract;
  readonly roles?: readonly ApplicationRole[];
  /** Functions that the application adds to core roles, by role name. */
  readonly coreRoleFunctions?: Readonly<Record<string, RestrictedFunctions>>;
  readonly expectedState?: ExpectedStateByEvent;
  /** Compares the contracts' state with the parameters. Code, constructor arguments and roles are checked elsewhere. */
  verify?(chain: DeployedChain, parameters: Parameters): Promise<readonly Finding[]>;
}
