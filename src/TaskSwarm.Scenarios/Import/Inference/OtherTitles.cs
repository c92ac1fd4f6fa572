using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Tells the folded titles of what offices keep beside the data that a plan needs.</summary>
internal static partial class OtherTitles
{
    /// <summary>Folded titles whose last word says that the cells name or describe something.</summary>
    [GeneratedRegex("""
        (?:(?:\A|_)(?:id|no|nr|num|number|ref|reference|key|index|idx|row|line|pos|position|seq|sequence|name|notes?
          |comments?|remarks?|description|instructions|info|text|tags?|zone|region|area|district|territory|route|tour
          |group|category|customer|client|account|company|contact|driver|order|po|item|product|state|province|county
          |country|city|street|address[0-9]?|house|apt|apartment|suite|unit|room|building|door|gate|dock|bay|pin|cp
          |rep|person|manager|owner|agent|vendor|supplier|department|segment|salutation|anrede|ciudad|cliente|pays
          |pais|source|channel|version|gebiet|bezirk|land|kunde|fahrer|artikel|bemerkung(?:en)?|hinweis|notiz|unnamed
          |match)|code|nummer|nr)(?:_[0-9])?\z
        """, RegexOptions.IgnorePatternWhitespace)]
    public static partial Regex Label();

    [GeneratedRegex(@"(?:address|street|adresse|strasse|straße)(?:_?[0-9])?\z")]
    public static partial Regex Address();

    /// <summary>Words before the last that make a title that of an amount after all.</summary>
    [GeneratedRegex(@"(?:\A|_)(?:time|mins?|minutes|hours|max|count|per|pro|je|at|on|in|for)_|zeit|dauer|anzahl")]
    public static partial Regex Measure();

    /// <summary>Words for what no plan depends on.</summary>
    [GeneratedRegex("""
        (?:\A|_)(?:(?:tele)?phone|tel|telefon[a-z]*|mobile?|handy|cell|fax|e?mail|url|zip|plz|postal|sku|ean|upc
          |gtin|vin|iban|tracking|bin|shelf|aisle|rack|lagerplatz|regal|floor|etage|stockwerk|year|baujahr|age
          |birth[a-z]*|make|model|modell|brand|colou?r|farbe|odometer|mileage|kilometerstand|km_stand|fuel|seats|axles
          |doors|insurance|inspection|mot|tuv|licen[cs]e|ratings?|score|points|risk|accuracy|marketing|newsletter|gift
          |signature|fragile|taxable|customer_type|created_by|language|invoice|billing|purchase
          |last_service|next_service|empty|leergewicht)(?:\z|_)|\A(?:length|width|height|depth|lange|breite|hohe
          |distance|entfernung|week|kw)\z
        """, RegexOptions.IgnorePatternWhitespace)]
    public static partial Regex Topic();

    [GeneratedRegex("""
        (?:\A|_)(?:price|costs?|rate|value|fees?|tax|taxes|vat|mwst|discount|rabatt|cod|cash|nachnahme|tip|payments?
          |paid|balance|revenue|sales|profit|margin|refund|refunded|duties|currency|subtotal|charges?|eur|usd|umsatz
          |importe?|precio|prix|montant|prezzo|importo|prijs|bedrag|valor|cena)(?:\z|_)|(?:preis|wert|betrag
          |kosten)(?:\z|_)|\A(?:(?:order|grand|line|item|shipping)_)*(?:total|shipping)(?:_amount)?\z
          |\A(?:order_amount|amount_due|summe)\z
        """, RegexOptions.IgnorePatternWhitespace)]
    public static partial Regex Money();

    /// <summary>Titles of the times at which an office did something.</summary>
    [GeneratedRegex(
        "creat|order|placed|booked|booking|received|entered|updated|modified|export|print|since|regist|expir|last"
        + "|sale|bestell|auftrags|erstellt|erfasst|eingang|geandert|beleg|rechnung")]
    public static partial Regex Bookkeeping();

    [GeneratedRegex("creat|order|placed|booked|received|entered|bestell|auftrags|erstellt|erfasst|eingang")]
    public static partial Regex Receipt();
}
