CREATE TABLE IF NOT EXISTS carts (id TEXT PRIMARY KEY, items TEXT NOT NULL);

CREATE TABLE IF NOT EXISTS products (name TEXT PRIMARY KEY, cents INTEGER NOT NULL, available INTEGER NOT NULL);
INSERT OR IGNORE INTO products VALUES ('lamp', 2500, 5), ('sofa', 90000, 2), ('tea', 300, 1000000);

-- One row: the epoch of the latest stock.
CREATE TABLE IF NOT EXISTS stock (id INTEGER PRIMARY KEY, epoch INTEGER NOT NULL);
INSERT OR IGNORE INTO stock VALUES (1, 0);

CREATE TABLE IF NOT EXISTS orders (
    cart TEXT NOT NULL,
    number INTEGER NOT NULL,
    contents TEXT NOT NULL,
    status TEXT NOT NULL CHECK (status IN ('reserved', 'paid', 'cancelled')),
    PRIMARY KEY (cart, number)
);

-- The ledger of the bank.
CREATE TABLE IF NOT EXISTS charges (
    cart TEXT NOT NULL,
    number INTEGER NOT NULL,
    cents INTEGER NOT NULL,
    is_paid INTEGER NOT NULL,
    PRIMARY KEY (cart, number)
);
