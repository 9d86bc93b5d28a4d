output_validator_args: [any_order]
