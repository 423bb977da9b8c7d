// The pages for nodes, operations and keys.
export const PAGES = [];
