/** The addresses of the contracts that were created earlier, by name. */
export type Addresses = Readonly<Record<string, string | undefined>>;

/** Carries a contract's TypeChain type. It is empty at run time, so a table never loads TypeChain's code. */
export interface ContractType<Contract> {
  readonly contract?: Contract;
}

/** Fills the `type` field of a row in a contract table, as in `typechain<Gateway>()`. */
export const typechain = <Contract>(): ContractType<Contract> => ({});

/** What constructor arguments can depend on, apart from parameters and addresses. */
export interface CreationContext {
  readonly deployer: string;
  /** Returns the creation code of the contract that a row declares. */
  bytecodeOf(row: { readonly source: string }): Promise<string>;
}

/** Declares one contract. The row's key is the contract's name in the deployment file, and part of its CREATE2 salt. */
export interface ContractRow<Parameters> {
  /** The source file as the compiler names it. It must define a contract with the same name as the file. */
  readonly source: string;
  readonly type: ContractType<unknown>;
  /** For an application's contract, the property of `DeployedContracts` that holds it. */
  readonly property?: string;
  /** Returns whether a deployment with these parameters creates the contract. By default, it does. */
  when?(parameters: Parameters): boolean;
  /** Returns the constructor arguments. A deployment never creates a contract whose row leaves this out. */
  args?(
    addresses: Addresses,
    parameters: Parameters,
    context: CreationContext,
  ): readonly unknown[] | Promise<readonly unknown[]>;
}

/** Rows by contract name, in creation order. */
export type ContractTable<Parameters> = Readonly<Record<string, ContractRow<Parameters>>>;

/** The TypeChain type that a row declares. */
export type ContractOf<Row> = Row extends { readonly type: ContractType<infer Contract> } ? Contract : never;
