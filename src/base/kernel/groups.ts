/** Like `Map.groupBy`, which Node 20 lacks. The groups are in the order of their first items. */
export function groupedBy<Item, Key>(items: Iterable<Item>, keyOf: (item: Item) => Key): Map<Key, [Item, ...Item[]]> {
  const groups = new Map<Key, [Item, ...Item[]]>()
  for (const item of items) {
    const key = keyOf(item)
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [item])
    else group.push(item)
  }
  return groups
}

/** The groups without their keys. */
export function groupsOf<Item>(items: Iterable<Item>, keyOf: (item: Item) => string | number): [Item, ...Item[]][] {
  return [...groupedBy(items, keyOf).values()]
}
