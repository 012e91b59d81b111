//! The `#[test]` of the suites, which registers a function with `callboard_tests::harness`.

use proc_macro::TokenStream;
use quote::quote;
use syn::{Attribute, Error, ItemFn, parse_macro_input};

mod keyword {
    syn::custom_keyword!(thorough);
}

/// Marks a test, like the built-in attribute. `#[test(thorough)]` leaves it out of the quick tests.
///
/// It knows `#[ignore = "reason"]`. It refuses `#[should_panic]`, and a function that returns a value.
#[proc_macro_attribute]
pub fn test(arguments: TokenStream, function: TokenStream) -> TokenStream {
    let is_thorough = parse_macro_input!(arguments as Option<keyword::thorough>).is_some();
    register(parse_macro_input!(function), is_thorough)
        .unwrap_or_else(|error| error.into_compile_error().into())
}

fn register(mut function: ItemFn, is_thorough: bool) -> syn::Result<TokenStream> {
    if let Some(attribute) = function.attrs.iter().find(|attribute| attribute.path().is_ident("should_panic"))
    {
        return Err(Error::new_spanned(attribute, "use `std::panic::catch_unwind` instead"));
    }

    let ignores: Vec<Attribute> =
        function.attrs.extract_if(.., |attribute| attribute.path().is_ident("ignore")).collect();
    let ignored_because = match ignores.first() {
        Some(attribute) => {
            let reason = &attribute.meta.require_name_value()?.value;
            quote!(Some(#reason))
        }
        None => quote!(None),
    };

    let name = &function.sig.ident;
    let registered = quote! {
        #function

        ::inventory::submit!(::callboard_tests::harness::Test {
            path: concat!(module_path!(), "::", stringify!(#name)),
            is_thorough: #is_thorough,
            ignored_because: #ignored_because,
            run: #name,
        });
    };
    Ok(registered.into())
}
