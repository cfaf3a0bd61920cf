pmOnFail: ignore
