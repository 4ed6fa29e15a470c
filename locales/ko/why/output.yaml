or: 또는
