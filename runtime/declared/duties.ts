/** What the holder of a lease must be able to do, by the names that logs and the `duty` label of metrics use. */
export type Duties = Readonly<Record<string, { readonly description: string }>>;
